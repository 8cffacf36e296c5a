package io.culver.node.frame.access;

import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.login.AcceptedLogin;
import io.culver.accounts.session.PresentCredentials;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Identity;
import io.culver.model.time.ClockHistory;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.api.TextForms;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Logins to the console. They are rows, so that every node knows them and a logout ends them. */
public final class ConsoleLogins {
    /**
     * A login as it is stored.
     *
     * @param caller the key of the caller
     * @param credential what they logged in with; of an administrator's token, its hash
     * @param way absent for a password or a token alone
     * @param spared the end of all sessions that this login has caused itself
     * @param maker of the link by which they came, as the key of a caller; never set before 0.5
     * @param basis of a login by a password; never set before 0.6
     * @param misdated ends of sessions from before the login, which a wrong clock has dated after
     *     it
     */
    public record Login(
            String tokenHash,
            String caller,
            String credential,
            Instant began,
            Instant used,
            Optional<Way> way,
            Optional<Instant> spared,
            Optional<String> maker,
            Optional<LoginBasis> basis,
            List<Instant> misdated) {
        private Login with(String hash, Instant use, Optional<Instant> end) {
            return new Login(
                    hash, caller, credential, began, use, way, end, maker, basis, misdated);
        }

        private Login on(Optional<LoginBasis> other) {
            return new Login(
                    tokenHash,
                    caller,
                    credential,
                    began,
                    used,
                    way,
                    spared,
                    maker,
                    other,
                    misdated);
        }
    }

    /**
     * What a login has shown.
     *
     * @param anew whether it may stand in for the password for some minutes
     */
    public record Way(boolean secondFactor, boolean anew) {}

    private final Registry registry;
    private final GrantRecords grants;
    private final PresentCredentials credentials;
    private final Clock clock;
    private final RandomGenerator random;

    ConsoleLogins(
            Registry registry,
            GrantRecords grants,
            PresentCredentials credentials,
            Clock clock,
            RandomGenerator random) {
        this.credentials = credentials;
        this.registry = registry;
        this.grants = grants;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Returns the token.
     *
     * @param holder the id of the account or of the administrator
     * @param began before the credential was checked
     */
    Secret begin(String holder, Caller caller, String credential, Instant began) {
        return begin(holder, caller, credential, began, Optional.empty());
    }

    Secret begin(
            String holder, Caller caller, String credential, Instant began, Optional<Way> way) {
        return begin(holder, caller, credential, began, way, Optional.empty(), Optional.empty());
    }

    private Secret begin(
            String holder,
            Caller caller,
            String credential,
            Instant began,
            Optional<Way> way,
            Optional<String> maker,
            Optional<LoginBasis> basis) {
        Table<Login> logins = of(holder);
        List<Map.Entry<String, Login>> others =
                logins.all().stream()
                        .sorted(Comparator.comparing(it -> it.getValue().used()))
                        .toList()
                        .reversed();
        for (int i = 0; i < others.size(); i++) {
            if (i >= AccessLimits.LOGINS - 1 || isOver(others.get(i).getValue())) {
                logins.delete(others.get(i).getKey());
            }
        }
        String id = HexFormat.of().toHexDigits(random.nextLong());
        Token token = Token.random(true, holder + "/" + id, random);
        logins.add(
                id,
                new Login(
                        token.hash(),
                        caller.key(),
                        credential,
                        began,
                        clock.instant(),
                        way,
                        Optional.empty(),
                        maker,
                        basis,
                        caller.account().map(this::misdatedEnds).orElse(List.of())));
        return token.text();
    }

    /** They would otherwise end all new logins until their dates. */
    private List<Instant> misdatedEnds(AccountId account) {
        Instant soon = clock.instant().plus(ClockHistory.TOLERANCE);
        return grants.sessionEnds(Set.of(account)).stream()
                .map(SessionEnd::time)
                .filter(soon::isBefore)
                .toList();
    }

    /** LDAP records no end of sessions for a new password, so the login notes the present one. */
    Secret beginByLink(AccountId account, Caller user, LoginLinks.Link link) {
        LoginName name = user.name().orElseThrow();
        PresentCredentials.Found present = credentials.find(account, name);
        Optional<LoginBasis> basis = present.ldapPassword().map(_ -> present.ofPassword(name));
        return begin(
                account.toString(),
                user,
                LoginLinks.CREDENTIAL,
                link.made(),
                Optional.empty(),
                Optional.of(link.maker()),
                basis);
    }

    Secret beginByPassword(AcceptedLogin login, Caller user, Instant began, Way way) {
        return begin(
                login.identity().account().toString(),
                user,
                Identity.PASSWORD,
                began,
                Optional.of(way),
                Optional.empty(),
                Optional.of(login.basis()));
    }

    /** Counts as a use. Fails with {@code AUTHENTICATION_FAILED}. */
    Login check(Token token) {
        Login login = find(token).filter(it -> !isOver(it)).orElseThrow(ConsoleLogins::ended);
        Instant now = clock.instant();
        if (login.used().plus(AccessLimits.TOUCH).isBefore(now)) {

            of(holder(token))
                    .update(
                            id(token),
                            row -> row.map(it -> it.with(it.tokenHash(), now, it.spared())));
        }
        return login;
    }

    /** Whether a new password, or a command, has ended the account's sessions since the login. */
    boolean wasEnded(Login login, AccountId account) {
        if (login.basis()
                .filter(it -> !credentials.find(account, it.user()).bear(it))
                .isPresent()) {
            return true;
        }
        return grants.sessionEnds(Set.of(account)).stream()
                .filter(it -> !it.time().isBefore(login.began()))
                .filter(it -> !login.misdated().contains(it.time()))
                .filter(it -> login.spared().map(it.time()::isAfter).orElse(true))
                .anyMatch(it ->
                        it.credential().equals(SessionEnd.ALL)
                                || it.credential().equals(restsOn(login)));
    }

    /** The panel that has made a link may have let its user in by the account's password. */
    private static String restsOn(Login login) {
        return login.credential().equals(LoginLinks.CREDENTIAL)
                ? Identity.PASSWORD
                : login.credential();
    }

    boolean isFresh(Login login) {
        return login.way().filter(Way::anew).isPresent()
                && clock.instant().isBefore(login.began().plus(AccessLimits.FRESH));
    }

    /**
     * Deletes the other logins of a user, ends their sessions, and returns a new token for this
     * login: the old one may have been copied.
     */
    public Secret keepOnly(Secret text, AccountId account, Runnable endingSessions) {
        Token token = Token.parse(TextForms.format(text));
        Login login = check(token);
        if (!holder(token).equals(account.toString()) || wasEnded(login, account)) {
            throw ended();
        }
        Table<Login> logins = of(holder(token));
        logins.all().stream()
                .map(Map.Entry::getKey)
                .filter(it -> !it.equals(id(token)))
                .forEach(logins::delete);
        endingSessions.run();
        Optional<LoginBasis> basis =
                login.basis().map(it -> credentials.find(account, it.user()).ofPassword(it.user()));
        Token next = Token.random(true, token.holder(), random);
        Instant now = clock.instant();
        return logins.update(
                        id(token),
                        row -> row.map(it -> it.with(next.hash(), now, Optional.of(now)).on(basis)))
                .map(_ -> next.text())
                .orElseThrow(ConsoleLogins::ended);
    }

    static MailException ended() {
        return Token.refusal("the login has ended: log in again");
    }

    void end(Token token) {
        find(token).ifPresent(_ -> of(holder(token)).delete(id(token)));
    }

    /** Deletes the logins of the account or administrator with this id, which have the name. */
    void forget(String holder) {
        Table<Login> logins = of(holder);
        logins.all().forEach(it -> logins.delete(it.getKey()));
    }

    private Optional<Login> find(Token token) {
        return token.holder().matches("[0-9a-f-]+/[0-9a-f]+")
                ? of(holder(token)).find(id(token)).filter(it -> token.has(it.tokenHash()))
                : Optional.empty();
    }

    private boolean isOver(Login login) {
        Instant now = clock.instant();
        return now.isAfter(login.used().plus(AccessLimits.IDLE))
                || now.isAfter(login.began().plus(AccessLimits.LOGIN_AGE))
                || login.used().isAfter(now.plus(AccessLimits.IDLE)); // the clock was ahead
    }

    private Table<Login> of(String holder) {
        return new Table<>(registry, AccessSections.CONSOLE.at(holder), Login.class);
    }

    private static String holder(Token token) {
        return token.holder().substring(0, token.holder().indexOf('/'));
    }

    private static String id(Token token) {
        return token.holder().substring(token.holder().indexOf('/') + 1);
    }
}
