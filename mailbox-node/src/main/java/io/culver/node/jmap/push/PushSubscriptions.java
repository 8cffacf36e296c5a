package io.culver.node.jmap.push;

import io.culver.accounts.store.SessionEnd;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.email.PushSubscription;
import io.culver.model.email.SetError;
import io.culver.model.login.Identity;
import io.culver.node.api.Table;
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

/**
 * The subscriptions of each account, as one row of the registry: the log would keep their addresses
 * and keys after they are destroyed. RFC 8620 §7.2
 */
public record PushSubscriptions(PushEnvironment environment, PushCalls calls) {
    static final String SECTIONS = "push-";

    /**
     * The row.
     *
     * @param created when subscriptions were, in the last hour
     */
    public record Listed(List<StoredPush> subscriptions, List<Instant> created) {}

    Instant now() {
        return environment.node().clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private Table<Listed> table(String section) {
        return new Table<>(
                environment.registry(), section, Listed.class, environment.secrets(), _ -> true);
    }

    private Table<Listed> table(AccountId account) {
        return table(Table.sectionOf(SECTIONS, account));
    }

    /** Also drops what has expired. Writes only if anything differs. */
    private List<StoredPush> change(AccountId account, Consumer<Listed> change) {
        return table(account)
                .update(
                        account.toString(),
                        row -> {
                            var next =
                                    new Listed(
                                            new ArrayList<>(
                                                    row.map(Listed::subscriptions)
                                                            .orElse(List.of())),
                                            new ArrayList<>(
                                                    row.map(Listed::created).orElse(List.of())));

                            next.subscriptions.removeIf(this::hasExpired);
                            next.created.removeIf(
                                    it -> it.plus(Duration.ofHours(1)).isBefore(now()));
                            change.accept(next);
                            next.subscriptions.removeIf(this::hasExpired);
                            return Optional.of(next)
                                    .filter(it ->
                                            !it.subscriptions.isEmpty() || !it.created.isEmpty());
                        })
                .map(Listed::subscriptions)
                .orElse(List.of());
    }

    List<StoredPush> all(AccountId account) {
        return change(account, _ -> {});
    }

    /**
     * Those that get pushes: none in a copy of the store. Reads each time, as another node may have
     * destroyed some.
     */
    List<StoredPush> active(AccountId account) {
        return environment.copy().isHeld()
                ? List.of()
                : all(account).stream().filter(StoredPush::isVerified).toList();
    }

    /** Stores the account's login name in its subscriptions, and returns them. */
    List<StoredPush> rename(AccountId account, LoginName login) {
        return change(
                account, row -> row.subscriptions.replaceAll(it -> it.with(it.terms(), login)));
    }

    void dropExpired(String section) {
        table(section).stream()
                .filter(it ->
                        it.getValue().subscriptions.isEmpty()
                                || it.getValue().subscriptions.stream().anyMatch(this::hasExpired))
                .forEach(it ->
                        remove(new AccountId(UUID.fromString(it.getKey())), this::hasExpired));
    }

    private boolean hasExpired(StoredPush push) {
        return !push.terms().expires().isAfter(now());
    }

    public List<PushSubscription> of(Identity login) {
        return all(login.account()).stream()
                .filter(it -> it.credential().equals(login.credential()))
                .map(StoredPush::terms)
                .toList();
    }

    /** Sends the code in the background. Fails with a {@link SetError}. */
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

        var push =
                new StoredPush(
                        bounded(login, "P" + secret(), given),
                        target,
                        login.credential(),
                        secret(),
                        "mailto:postmaster@"
                                + environment
                                        .forms()
                                        .domainOf(login.user())
                                        .map(String::valueOf)
                                        .orElse("localhost"),
                        Optional.empty());
        var _ =
                change(
                        login.account(),
                        row -> {
                            if (row.subscriptions.size() >= PushLimits.SUBSCRIPTIONS) {
                                throw new SetError(
                                        "overQuota",
                                        "An account can have "
                                                + PushLimits.SUBSCRIPTIONS
                                                + " subscriptions");
                            }
                            if (row.created.size() >= PushLimits.CREATED_PER_HOUR) {
                                throw new SetError(
                                        "rateLimit",
                                        "Too many subscriptions were created in the last hour");
                            }
                            row.subscriptions.add(push);
                            row.created.add(now());
                        });
        var _ =
                environment
                        .node()
                        .threads()
                        .calls()
                        .submit(() ->
                                calls.post(
                                        push,
                                        "code",
                                        "{\"@type\":\"PushVerification\",\"pushSubscriptionId\":\"%s\",\"verificationCode\":\"%s\"}"
                                                .formatted(push.id(), push.code())));
        return push.terms();
    }

    /** An expiry in the past destroys it. Fails with a {@link SetError}. */
    public PushSubscription update(Identity login, PushSubscription given) {
        PushSubscription terms = bounded(login, given.id(), given);
        var _ =
                change(
                        login.account(),
                        row -> {
                            StoredPush before =
                                    row.subscriptions.stream()
                                            .filter(it ->
                                                    it.id().equals(terms.id())
                                                            && it.credential()
                                                                    .equals(login.credential()))
                                            .findAny()
                                            .orElseThrow(SetError::notFound);
                            if (!terms.code().equals(before.terms().code())
                                    && !MessageDigest.isEqual(
                                            terms.code().getBytes(StandardCharsets.UTF_8),
                                            before.code().getBytes(StandardCharsets.UTF_8))) {
                                throw SetError.invalid(
                                        "verificationCode", "It is not the one that was pushed");
                            }
                            mark(environment.owners().owner(login.account()), terms.expires());
                            row.subscriptions.set(
                                    row.subscriptions.indexOf(before),
                                    before.with(terms, login.user()));
                        });
        return terms;
    }

    /** Writes at most one entry a day. */
    private void mark(AccountOwner owner, Instant expires) {
        if (expires.isAfter(now()) && !PushMark.OWN.lasts(owner.currentOutline(), expires)) {
            PushMark.OWN.set(owner, now());
        }
    }

    /** An access token is soon replaced, so its end does not count. */
    private PushSubscription bounded(Identity login, String id, PushSubscription given) {
        if (given.device().length() + String.join(" ", given.types()).length() > PushLimits.TEXT) {
            throw new SetError("tooLarge", "deviceClientId and types are too long");
        }
        Instant end =
                login.expires()
                        .filter(_ -> !login.credential().equals(Identity.TOKEN))
                        .orElse(Instant.MAX);
        return new PushSubscription(
                id,
                given.device(),
                given.code(),
                Collections.min(List.of(given.expires(), end, now().plus(PushLimits.AGE))),
                given.types());
    }

    private String secret() {
        byte[] octets = new byte[16];
        environment.node().random().nextBytes(octets);
        return HexFormat.of().formatHex(octets);
    }

    void remove(AccountId account, Predicate<StoredPush> which) {
        var _ = change(account, row -> row.subscriptions.removeIf(which));
    }

    /**
     * Destroys those of a credential. A row that cannot be read must not keep a password from being
     * changed.
     */
    public void revoke(AccountId account, String credential) {
        try {
            remove(
                    account,
                    it -> credential.equals(SessionEnd.ALL) || it.credential().equals(credential));
        } catch (MailException _) {
            forget(account);
        }
    }

    public void forget(AccountId account) {
        table(account).delete(account.toString());
    }
}
