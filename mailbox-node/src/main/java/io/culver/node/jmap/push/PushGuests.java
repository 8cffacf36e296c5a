package io.culver.node.jmap.push;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.MailException;
import io.culver.model.Right;
import io.culver.node.api.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * For each account, the guests who have push subscriptions. Guests enter themselves, so that
 * neither a commit nor a change of rights has to search a group for them. Being listed gives no
 * right. Thread-safe.
 */
public final class PushGuests {
    private static final Logger log = LoggerFactory.getLogger(PushGuests.class);

    static final String SECTIONS = "push-guests-";

    private final PushSubscriptions subscriptions;
    private final PushEnvironment environment;
    private final AclIdentifiers identifiers;
    private final PushThreads<AccountId, CountDownLatch> entering;

    /**
     * Rows without room. If an account is shared with everybody, each user would read its row
     * otherwise.
     */
    private final Cache<AccountId, Listed> full =
            Caffeine.newBuilder()
                    .maximumSize(100)
                    .expireAfterWrite(Duration.ofMinutes(10))
                    .executor(Runnable::run)
                    .build();

    public record Guest(String account, Instant until) {}

    /** The row. */
    public record Listed(List<Guest> guests) {
        boolean has(AccountId guest, Instant until) {
            String id = guest.toString();
            return guests.stream()
                    .anyMatch(it -> it.account.equals(id) && !it.until.isBefore(until));
        }
    }

    public PushGuests(PushSubscriptions subscriptions, AclIdentifiers identifiers) {
        this.subscriptions = subscriptions;
        this.identifiers = identifiers;
        environment = subscriptions.environment();
        entering =
                new PushThreads<>(
                        subscriptions,
                        Duration.ZERO,
                        guest ->
                                callers -> {
                                    try {
                                        enterAll(guest);
                                        return false;
                                    } finally {
                                        callers.forEach(CountDownLatch::countDown);
                                    }
                                });
    }

    private Table<Listed> table(String section) {
        return new Table<>(environment.registry(), section, Listed.class);
    }

    private Table<Listed> table(AccountId account) {
        return table(Table.sectionOf(SECTIONS, account));
    }

    List<AccountId> of(AccountId account) {
        return lasting(table(account).findIfSound(account.toString()))
                .map(it -> new AccountId(UUID.fromString(it.account)))
                .toList();
    }

    private Stream<Guest> lasting(Optional<Listed> row) {
        Instant now = subscriptions.now();
        return row.stream().flatMap(it -> it.guests.stream()).filter(it -> it.until.isAfter(now));
    }

    /**
     * Enters a user who has subscriptions at all accounts that they may read. Never fails. If that
     * takes long, it goes on in the background.
     */
    public void enter(AccountId guest) {
        var done = new CountDownLatch(1);
        entering.add(guest, Set.of(done));
        try {
            var _ = done.await(PushLimits.ENTERING.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    void enterAll(AccountId user) {
        Optional<Instant> until =
                subscriptions.active(user).stream()
                        .map(it -> it.terms().expires())
                        .max(Instant::compareTo);
        if (until.isEmpty()) {
            return;
        }
        Groups.Sharing sharing = identifiers.sharing(user);
        for (SharingRecords.Owner it : sharing.owners()) {
            try {
                enterAt(it.account(), new Actor.Guest(user, sharing.groups()), until.get());
            } catch (MailException failure) {
                log.atInfo()
                        .addKeyValue("account", it.account())
                        .addKeyValue("reason", failure.getMessage())
                        .log(
                                "Guest gets no pushes of this account; their next session tries again");
            }
        }
    }

    private void enterAt(AccountId account, Actor.Guest guest, Instant until) {
        Listed known = full.getIfPresent(account);
        if (known != null && !known.has(guest.account(), Instant.MIN)) {
            return;
        }
        AccountOwner owner = environment.owners().owner(account);
        AccountState state = owner.currentOutline();
        if (new Permissions(state, guest).hasAnywhere(Right.READ)
                && add(account, guest.account(), until)
                && !PushMark.GUESTS.lasts(state, until)) {
            PushMark.GUESTS.set(owner, subscriptions.now());
        }
    }

    /** Returns false if there is no room. Writes at most once a day for a guest. */
    private boolean add(AccountId account, AccountId guest, Instant until) {
        if (table(account)
                .findIfSound(account.toString())
                .filter(it -> it.has(guest, until))
                .isPresent()) {
            return true;
        }
        var _ = table(account).deleteIfDamaged(account.toString()); // guests enter again
        Listed after =
                table(account)
                        .update(account.toString(), row -> Optional.of(with(row, guest.toString())))
                        .orElseThrow();
        if (after.has(guest, Instant.MIN)) {
            return true;
        }
        full.put(account, after);
        log.atWarn()
                .addKeyValue("account", account)
                .addKeyValue("limit", PushLimits.GUESTS)
                .log("Too many guests want Web Push; further ones get none for this account");
        return false;
    }

    private Listed with(Optional<Listed> row, String guest) {
        var added = new Guest(guest, subscriptions.now().plus(PushLimits.MARKED));
        return new Listed(
                Stream.concat(
                                lasting(row).filter(it -> !it.account.equals(guest)),
                                Stream.of(added))
                        .limit(PushLimits.GUESTS)
                        .toList());
    }

    void dropExpired(String section) {
        Table<Listed> table = table(section);
        Predicate<Listed> lasts = it -> lasting(Optional.of(it)).findAny().isPresent();
        table.stream()
                .filter(it -> !lasts.test(it.getValue()))
                .forEach(it -> table.update(it.getKey(), row -> row.filter(lasts)));
    }

    public void forget(AccountId account) {
        table(account).delete(account.toString());
    }
}
