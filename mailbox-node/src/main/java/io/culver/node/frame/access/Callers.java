package io.culver.node.frame.access;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.standing.Standing;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.login.Identity;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/** Finds out who calls. Nothing is cached, so a revocation holds at once on all nodes. */
public final class Callers {
    private static final String ADMINISTRATOR = "administrator";
    private static final String USER = "user";

    private final Administrators administrators;
    private final ConsoleLogins logins;
    private final LoginDemands demands;
    private final AccountDirectory directory;
    private final NameForms forms;
    private final Standings standings;

    /** Whether administrators need a second factor in the console. */
    private final boolean needsFactor;

    Callers(
            Administrators administrators,
            ConsoleLogins logins,
            LoginDemands demands,
            AccountDirectory directory,
            NameForms forms,
            Standings standings,
            boolean needsFactor) {
        this.standings = standings;
        this.forms = forms;
        this.needsFactor = needsFactor;
        this.administrators = administrators;
        this.logins = logins;
        this.demands = demands;
        this.directory = directory;
    }

    /** Fails with {@code AUTHENTICATION_FAILED}. */
    public Caller byToken(String text) {
        return byToken(text, Optional.empty());
    }

    /** The same for a client whose address is known. */
    public Caller byToken(String text, Optional<InetSocketAddress> client) {
        Token token = Token.parse(text);
        if (!token.isOfConsole()) {
            return admitted(administrators.check(token), client);
        }
        ConsoleLogins.Login login = logins.check(token);
        String[] key = login.caller().split(" ", -1);
        if (key[0].equals(ADMINISTRATOR)) {
            return admitted(
                    administrator(key)
                            .filter(it -> it.tokenHash().equals(login.credential()) && !needsFactor)
                            .orElseThrow(ConsoleLogins::ended),
                    client);
        }
        DirectoryEntry user =
                user(key)
                        .filter(it -> !logins.wasEnded(login, it.account()))
                        .orElseThrow(ConsoleLogins::ended);
        Caller caller =
                login.credential().equals(LoginLinks.CREDENTIAL)
                        ? byLink(login, user)
                        : byOwnLogin(login, user, client);
        return demands.passwordOf(user).isPresent() ? caller.owingPassword() : caller;
    }

    private Caller byOwnLogin(
            ConsoleLogins.Login login, DirectoryEntry user, Optional<InetSocketAddress> client) {
        boolean mayAdminister =
                !needsFactor || login.way().filter(ConsoleLogins.Way::secondFactor).isPresent();
        Caller caller = of(user.login(), user.account(), it -> mayAdminister && it.admits(client));
        return user.hasPassword() || login.credential().equals(Identity.PASSWORD)
                ? caller
                : caller.with(logins.isFresh(login) ? Caller.Proof.GIVEN : Caller.Proof.NEW_LOGIN);
    }

    /** A link proves nothing about who has it, and its login ends with its maker's right. */
    private Caller byLink(ConsoleLogins.Login login, DirectoryEntry user) {
        if (login.maker().filter(it -> !mayMakeLink(it, user.login())).isPresent()) {
            throw ConsoleLogins.ended();
        }
        return of(user.login(), user.account(), _ -> false)
                .with(user.hasPassword() ? Caller.Proof.PASSWORD : Caller.Proof.NEW_LOGIN)
                .byLink();
    }

    boolean mayMakeLink(String maker, LoginName user) {
        return byKey(maker)
                .filter(it -> it.rights().contains(Right.LINKS))
                .filter(it ->
                        it.hasAllDomains() || forms.domainOf(user).filter(it::has).isPresent())
                .isPresent();
    }

    /** The user whom a token of the console logs in; empty for an administrator's token. */
    public Optional<LoginName> userOf(Secret token) {
        String[] key = logins.check(Token.parse(TextForms.format(token))).caller().split(" ", -1);
        return key[0].equals(USER) ? Optional.of(new LoginName(key[2])) : Optional.empty();
    }

    Caller admitted(Administrator it, Optional<InetSocketAddress> client) {
        if (administrators.isSuspended(it)) {
            throw Token.refusal(
                    "the token is suspended after a forced promotion: ask the operator");
        }
        Chain chain = administrators.chainOf(it);
        if (!administrators.holds(chain)) {
            throw Token.refusal(
                    administrators
                            .refusalOf(it)
                            .orElse(
                                    "the rights have expired, or have ended with those of their maker"));
        }
        if (!chain.admits(client)) {
            throw Token.refusal("the token is not accepted from this address");
        }
        return underPresentName(it);
    }

    private Optional<Administrator> administrator(String[] key) {
        return administrators.find(new LoginName(key[2])).filter(it -> it.id().equals(key[1]));
    }

    private Optional<DirectoryEntry> user(String[] key) {
        return directory
                .findQuickly(new LoginName(key[2]))
                .filter(it ->
                        it.account().toString().equals(key[1]) && standingOf(it) == Standing.GOOD);
    }

    Standing standingOf(DirectoryEntry user) {
        return standings.of(user);
    }

    /** The caller with this {@link Caller#key} and their present rights; empty if they are gone. */
    public Optional<Caller> byKey(String key) {
        if (key.equals(Caller.OPERATOR.key())) {
            return Optional.of(Caller.OPERATOR);
        }
        String[] parts = key.split(" ", -1);
        return switch (parts[0]) {
            case ADMINISTRATOR ->
                    administrator(parts)
                            .filter(it ->
                                    !administrators.hasEnded(it) && !administrators.isSuspended(it))
                            .map(this::underPresentName);
            case USER -> user(parts).map(it -> of(it.login(), it.account()));
            default -> Optional.empty();
        };
    }

    /**
     * The administrator behind a key, by their token or by their account; also one who has ended.
     */
    Optional<Administrator> behind(String key) {
        String[] parts = key.split(" ", -1);
        return switch (parts[0]) {
            case ADMINISTRATOR -> administrator(parts);
            case USER -> administrators.of(new AccountId(UUID.fromString(parts[1])));
            default -> Optional.empty();
        };
    }

    /**
     * Where a caller's rights come from. Fails with {@code AUTHENTICATION_FAILED} if they were just
     * removed.
     */
    Chain chainOf(Caller caller) {
        return caller.isOperator()
                ? Chain.OPERATOR
                : administrators.chainOf(behind(caller.key()).orElseThrow(Token::wrong));
    }

    /**
     * Whether an administrator has lost a right or a domain since they were found as this caller.
     */
    public boolean hasLostRights(Caller before) {
        if (before.isOperator() || !before.isAdministrator()) {
            return false;
        }
        return behind(before.key())
                .filter(it ->
                        !administrators.hasEnded(it)
                                && it.rights().containsAll(before.rights())
                                && Set.copyOf(it.domains()).equals(before.domains()))
                .isEmpty();
    }

    /** Whether this is the key of the administrator: by their token, or by their account. */
    static boolean isOf(Administrator it, String key) {
        return key.equals(of(it).key())
                || it.account().filter(id -> key.startsWith(USER + " " + id + " ")).isPresent();
    }

    /** For logs and histories, which must not name the next holder of a former name. */
    private Caller underPresentName(Administrator it) {
        return of(it, administrators.nameOf(it));
    }

    static Caller of(Administrator it) {
        return of(it, it.name());
    }

    private static Caller of(Administrator it, LoginName name) {
        return new Caller(
                String.join(" ", ADMINISTRATOR, it.id(), it.name().value()),
                Optional.of(name),
                Optional.empty(),
                it.rights(),
                Set.copyOf(it.domains()),
                it.readOnly(),
                Optional.empty());
    }

    Caller of(LoginName name, AccountId account) {
        return of(name, account, _ -> true);
    }

    private Caller of(LoginName name, AccountId account, Predicate<Chain> counts) {
        Optional<Administrator> also =
                administrators
                        .of(account)
                        .filter(it -> !Appointments.hasLeft(it, name, forms))
                        .filter(it -> !administrators.isSuspended(it))
                        .map(administrators::chainOf)
                        .filter(counts)
                        .filter(administrators::holds)
                        .flatMap(Chain::holder);
        return new Caller(
                String.join(" ", USER, account.toString(), name.value()),
                Optional.of(name),
                Optional.of(account),
                also.map(Administrator::rights).orElse(Set.of(Right.LOGIN, Right.TOKEN)),
                also.map(it -> Set.copyOf(it.domains())).orElse(Set.of()),
                also.filter(Administrator::readOnly).isPresent(),
                Optional.empty());
    }

    /** The operator or the administrator who calls. Fails as {@link #chainOf}. */
    public Person personOf(Caller caller) {
        return chainOf(caller).holder().map(this::personOf).orElse(Person.OPERATOR);
    }

    /** Whether the {@link Person} with this name and id still has their rights. */
    public boolean isPresent(String name, String id) {
        return id.equals(Person.OPERATOR.id())
                || administrators
                        .find(new LoginName(name))
                        .filter(it -> it.id().equals(id) && !administrators.hasEnded(it))
                        .isPresent();
    }

    private Person personOf(Administrator it) {
        List<String> marks = new ArrayList<>();
        forms.of(administrators.nameOf(it)).forEach(name -> marks.add("name " + name));
        it.account().ifPresent(id -> marks.add("account " + id));
        // The account may have got the name after the administrator did.
        directory
                .find(administrators.nameOf(it))
                .ifPresent(entry -> marks.add("account " + entry.account()));
        return new Person(it.name().value(), it.id(), marks);
    }
}
