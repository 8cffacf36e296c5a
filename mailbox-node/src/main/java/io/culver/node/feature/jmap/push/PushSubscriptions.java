package io.culver.node.feature.jmap.push;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.session.PresentCredentials;
import io.culver.accounts.store.SessionEnd;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccountId;
import io.culver.model.DomainSpelling;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.email.PushSubscription;
import io.culver.model.email.SetError;
import io.culver.model.login.Identity;
import io.culver.model.time.Clocks;
import io.culver.model.time.SteadyClock;
import io.culver.node.frame.api.Table;
import io.culver.storage.catalogue.SectionName;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The subscriptions of each account, as one row of the registry: the log would keep their addresses
 * and keys after they are destroyed. RFC 8620 §7.2
 *
 * <p>Reading an account's subscriptions erases those that have expired, and so may write. A client
 * sees only the subscriptions that were created with its credential. Thread-safe.
 */
public final class PushSubscriptions {
    private final PushEnvironment environment;
    private final PushCalls calls;
    private final PushVerifications verifications;

    /**
     * The row of one account. Its fields are stored.
     *
     * @param created the times at which subscriptions were created in the last hour, for the rate
     *     limit
     */
    public record Row(List<StoredPush> subscriptions, List<Instant> created) {}

    public PushSubscriptions(PushEnvironment environment, PushCalls calls) {
        this.environment = environment;
        this.calls = calls;
        verifications = new PushVerifications(this);
    }

    PushEnvironment environment() {
        return environment;
    }

    public PushCalls calls() {
        return calls;
    }

    Instant now() {
        return environment.node().clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }

    SteadyClock steady() {
        return Clocks.steady(environment.node().clock());
    }

    /** Each row is sealed, as it has addresses and keys. */
    private Table<Row> table(SectionName section) {
        return new Table<>(
                environment.registry(), section, Row.class, environment.secrets(), _ -> true);
    }

    private Table<Row> table(AccountId account) {
        return table(PushSections.SUBSCRIPTIONS.of(account));
    }

    /**
     * Changes an account's row atomically, drops what has expired, and returns the subscriptions
     * that remain. Writes only if anything differs.
     *
     * @param edit changes the lists of a copy in place; is called again if another change came
     *     first
     */
    @CanIgnoreReturnValue
    private List<StoredPush> change(AccountId account, Consumer<Row> edit) {
        var events = new PushEvents(environment.trail(), account);
        UnaryOperator<Optional<Row>> recorded =
                stored -> {
                    Optional<Row> next = edited(stored, edit);
                    List<StoredPush> before =
                            subscriptions(stored).stream().filter(it -> !hasExpired(it)).toList();
                    events.record(before, subscriptions(next));
                    return next;
                };
        return subscriptions(table(account).update(account.toString(), recorded));
    }

    private static List<StoredPush> subscriptions(Optional<Row> row) {
        return row.map(Row::subscriptions).orElse(List.of());
    }

    /** Absent if nothing is left, which deletes the row. */
    private Optional<Row> edited(Optional<Row> stored, Consumer<Row> edit) {
        var subscriptions = new ArrayList<>(stored.map(Row::subscriptions).orElse(List.of()));
        var created = new ArrayList<>(stored.map(Row::created).orElse(List.of()));
        subscriptions.removeIf(this::hasExpired);
        created.removeIf(
                time -> Duration.between(time, now()).abs().compareTo(Duration.ofHours(1)) > 0);

        List<StoredPush> before = List.copyOf(subscriptions);
        var row = new Row(subscriptions, created);
        edit.accept(row);
        // The edit may have set an expiry in the past.
        subscriptions.removeIf(it -> !before.contains(it) && !it.terms().expires().isAfter(now()));
        return subscriptions.isEmpty() && created.isEmpty() ? Optional.empty() : Optional.of(row);
    }

    /** Erases an account's expired subscriptions, and returns the others. */
    List<StoredPush> unexpired(AccountId account) {
        // Each change drops what has expired, so one that edits nothing is enough.
        return change(account, _ -> {});
    }

    /**
     * The subscriptions that get pushes: none in a copy of the store, and none while the account is
     * not in good standing. Reads each time, as another node may have destroyed some.
     */
    List<StoredPush> active(AccountId account) {
        if (environment.copy().isHeld()) {
            return List.of();
        }
        List<StoredPush> verified =
                unexpired(account).stream().filter(StoredPush::isVerified).toList();
        Optional<PresentCredentials.Found> present =
                verified.stream()
                        .flatMap(it -> it.user().stream())
                        .findFirst()
                        .map(name -> environment.credentials().find(account, name));
        if (present.isEmpty()) {
            return verified;
        }
        Predicate<StoredPush> hasEnded =
                it -> it.ldapPassword().filter(present.get()::hasReplaced).isPresent();
        if (verified.stream().anyMatch(hasEnded)) {
            remove(account, hasEnded);
        }
        return present.get().mayLogIn()
                ? verified.stream().filter(hasEnded.negate()).toList()
                : List.of();
    }

    /** Asks LDAP now: a client subscribes just after it has got a new password. */
    private Optional<String> ldapPassword(Identity login) {
        PresentCredentials credentials = environment.credentials();
        if (!login.credential().equals(Identity.PASSWORD)
                || !credentials.standings().followDirectory()) {
            return Optional.empty();
        }
        credentials.standings().leavers().forget(login.account());
        return credentials.find(login.account(), login.user()).ldapPassword();
    }

    /** Stores the account's login name in its subscriptions, and returns them. */
    List<StoredPush> rename(AccountId account, LoginName login) {
        return change(
                account,
                row -> row.subscriptions.replaceAll(push -> push.with(push.terms(), login)));
    }

    /** Erases what has expired in the rows of all accounts of one section. */
    void dropExpired(SectionName section) {
        table(section).stream()
                .filter(named -> needsSweeping(named.getValue()))
                .map(named -> new AccountId(UUID.fromString(named.getKey())))
                .forEach(account -> remove(account, this::hasExpired));
    }

    /** A row without subscriptions is kept only for the rate limit, and so for an hour. */
    private boolean needsSweeping(Row row) {
        return row.subscriptions.isEmpty() || row.subscriptions.stream().anyMatch(this::hasExpired);
    }

    private boolean hasExpired(StoredPush push) {
        return steady().isOver(push.terms().expires(), PushLimits.AGE);
    }

    private static boolean belongsTo(StoredPush push, String credential) {
        return push.credential().equals(credential);
    }

    /** The subscriptions that were created with the credential of this login. */
    public List<PushSubscription> of(Identity login) {
        return unexpired(login.account()).stream()
                .filter(push -> belongsTo(push, login.credential()))
                .map(StoredPush::terms)
                .toList();
    }

    /**
     * Stores a subscription, and sends its verification code in the background. Fails with a {@link
     * SetError}.
     */
    public PushSubscription create(
            Identity login, PushSubscription given, PushSubscription.Target target) {
        if (login.actingAccount().isPresent()) {
            throw SetError.forbidden("Only the user may subscribe");
        }
        if (!given.code().isEmpty()) {
            throw SetError.invalid("verificationCode", "It must be null at first");
        }
        if (!given.expires().isAfter(now())) {
            throw SetError.invalid("expires", "It is in the past");
        }
        calls.requireUsable(target);
        var _ = calls.key().publicKey(); // creates the key, without which PushExpiry erases nothing

        PushSubscription terms = bounded(login, "P" + randomHex(), given);
        String code = randomHex();
        var push =
                new StoredPush(
                        terms,
                        target,
                        login.credential(),
                        code,
                        contact(login),
                        Optional.empty(),
                        ldapPassword(login));
        change(login.account(), row -> addWithinLimits(row, push));
        verifications.begin(login.account(), push);
        return terms;
    }

    /** For the operator of the push service, unless the settings name a contact. */
    private String contact(Identity login) {
        String domain =
                environment
                        .forms()
                        .domainOf(login.user())
                        .flatMap(it -> DomainSpelling.ascii(it.value()))
                        .orElse("localhost");
        return "mailto:postmaster@" + domain;
    }

    private void addWithinLimits(Row row, StoredPush push) {
        if (row.subscriptions.size() >= PushLimits.SUBSCRIPTIONS) {
            throw new SetError(
                    "overQuota",
                    "An account can have " + PushLimits.SUBSCRIPTIONS + " subscriptions");
        }
        if (row.created.size() >= PushLimits.CREATED_PER_HOUR) {
            throw new SetError("rateLimit", "Too many subscriptions were created in the last hour");
        }
        row.subscriptions.add(push);
        row.created.add(now());
    }

    /**
     * Verifies, renews or changes a subscription. An expiry in the past destroys it. Fails with a
     * {@link SetError}.
     */
    public PushSubscription update(Identity login, PushSubscription given) {
        PushSubscription terms = bounded(login, given.id(), given);
        change(login.account(), row -> replaceTerms(row, login, terms));
        return terms;
    }

    private void replaceTerms(Row row, Identity login, PushSubscription terms) {
        StoredPush before =
                row.subscriptions.stream()
                        .filter(push -> push.id().equals(terms.id()))
                        .filter(push -> belongsTo(push, login.credential()))
                        .findAny()
                        .orElseThrow(SetError::notFound);
        boolean keepsCode = terms.code().equals(before.terms().code());
        if (!keepsCode && !isPushedCode(terms.code(), before)) {
            throw SetError.invalid("verificationCode", "It is not the one that was pushed");
        }
        // Before the row is stored: the commits of an account without the mark are not pushed.
        extendMark(environment.owners().owner(login.account()), terms.expires());
        row.subscriptions.set(row.subscriptions.indexOf(before), before.with(terms, login.user()));
    }

    /** Compares in constant time, as the code is a secret. */
    private static boolean isPushedCode(String code, StoredPush push) {
        return MessageDigest.isEqual(
                code.getBytes(StandardCharsets.UTF_8),
                push.code().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Makes the account's {@link PushMark} last until a subscription expires. Writes at most one
     * entry a day.
     */
    private void extendMark(AccountOwner owner, Instant expires) {
        if (expires.isAfter(now()) && !PushMark.OWN.lasts(owner.currentOutline(), expires)) {
            PushMark.OWN.set(owner, now());
        }
    }

    /**
     * The terms as they are granted: they end with the login's credential, and after {@link
     * PushLimits#AGE} at the latest.
     */
    private PushSubscription bounded(Identity login, String id, PushSubscription given) {
        if (given.device().length() + String.join(" ", given.types()).length() > PushLimits.TEXT) {
            throw new SetError("tooLarge", "deviceClientId and types are too long");
        }
        // An access token is soon replaced, so its end does not count.
        Instant credentialEnd =
                login.expires()
                        .filter(_ -> !login.credential().equals(Identity.TOKEN))
                        .orElse(Instant.MAX);
        Instant expires =
                Collections.min(
                        List.of(given.expires(), credentialEnd, now().plus(PushLimits.AGE)));
        return new PushSubscription(id, given.device(), given.code(), expires, given.types());
    }

    private String randomHex() {
        byte[] octets = new byte[16];
        environment.node().random().nextBytes(octets);
        return HexFormat.of().formatHex(octets);
    }

    void remove(AccountId account, Predicate<StoredPush> which) {
        change(account, row -> row.subscriptions.removeIf(which));
    }

    /**
     * Destroys the subscriptions of a credential. A row that cannot be read must not keep a
     * password from being changed.
     */
    public void revoke(AccountId account, String credential) {
        try {
            remove(
                    account,
                    push -> credential.equals(SessionEnd.ALL) || belongsTo(push, credential));
        } catch (MailException _) {
            table(account).delete(account.toString());
        }
    }
}
