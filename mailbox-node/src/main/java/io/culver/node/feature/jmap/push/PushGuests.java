package io.culver.node.feature.jmap.push;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.NamespaceNames;
import io.culver.model.Right;
import io.culver.model.email.HashedState;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.walk.NodeJobs;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.runtime.Waits;
import io.culver.storage.catalogue.SectionName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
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

    private final PushSubscriptions subscriptions;
    private final PushEnvironment environment;
    private final AclIdentifiers identifiers;
    private final NodeJobs jobs;

    /**
     * Enters a guest at the node of the shared account, so that no node loads the accounts of
     * another.
     */
    private final AccountJob job;

    private volatile BiConsumer<AccountId, Guest> suffixListener = (_, _) -> {};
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

    /**
     * An entry.
     *
     * @param suffix of their state of mailboxes, by {@link HashedState#suffix}
     */
    public record Guest(String account, Instant until, String suffix) {
        AccountId id() {
            return new AccountId(UUID.fromString(account));
        }
    }

    /** The row. */
    public record Listed(List<Guest> guests) {
        Optional<Guest> find(Guest guest) {
            return guests.stream().filter(it -> it.account.equals(guest.account)).findAny();
        }
    }

    public PushGuests(PushSubscriptions subscriptions, AclIdentifiers identifiers, NodeJobs jobs) {
        this.subscriptions = subscriptions;
        this.identifiers = identifiers;
        this.jobs = jobs;
        environment = subscriptions.environment();
        job =
                jobs.offer(
                        new AccountJob(
                                "push-guest",
                                AccountJob.Kind.STORE,
                                1,
                                (order, _) ->
                                        enterAt(
                                                order.account(),
                                                RecordJson.readResult(
                                                        Guest.class, order.argument()))));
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

    private Table<Listed> table(SectionName section) {
        return new Table<>(environment.registry(), section, Listed.class);
    }

    private Table<Listed> table(AccountId account) {
        return table(PushSections.GUESTS.of(account));
    }

    void onNewSuffix(BiConsumer<AccountId, Guest> listener) {
        suffixListener = listener;
    }

    List<Guest> of(AccountId account) {
        return lasting(table(account).findIfSound(account.toString())).toList();
    }

    private Stream<Guest> lasting(Optional<Listed> row) {
        return row.stream()
                .flatMap(it -> it.guests.stream())
                .filter(it -> !subscriptions.steady().isOver(it.until, PushLimits.MARKED));
    }

    /**
     * Enters a user who has subscriptions at all accounts that they may read. Never fails. If that
     * takes long, it goes on in the background.
     */
    public void enter(AccountId guest) {
        Waits.within(PushLimits.ENTERING, beginEntering(guest)::await);
    }

    CountDownLatch beginEntering(AccountId guest) {
        var done = new CountDownLatch(1);
        entering.add(guest, Set.of(done));
        return done;
    }

    void enterAll(AccountId user) {
        Optional<Instant> until =
                subscriptions.active(user).stream()
                        .map(it -> it.terms().expires())
                        .max(Instant::compareTo);
        if (until.isEmpty()) {
            return;
        }
        List<SharingRecords.Owner> owners = identifiers.sharing(user).owners();
        Collection<MailboxName> subscribed =
                owners.isEmpty()
                        ? List.of()
                        : environment.owners().owner(user).currentOutline().subscriptions();
        for (SharingRecords.Owner it : owners) {
            var guest = new Guest(user.toString(), until.get(), suffix(it, subscribed));
            try {
                jobs.run(
                        job,
                        new JobOrder(it.account(), Optional.empty(), RecordJson.write(guest)),
                        _ -> {});
            } catch (MailException failure) {
                log.atInfo()
                        .addKeyValue("account", it.account())
                        .addKeyValue("reason", failure.getMessage())
                        .log(
                                "Guest gets no pushes of this account; their next session tries again");
            }
        }
    }

    private static String suffix(SharingRecords.Owner owner, Collection<MailboxName> subscribed) {
        NamespaceNames names = NamespaceNames.STANDARD;
        String prefix =
                (owner.isSharedAccount() ? names.shared() : names.otherUsers())
                        + MailboxName.SEPARATOR
                        + owner.login().value()
                        + MailboxName.SEPARATOR;
        return HashedState.suffix(
                subscribed.stream().map(MailboxName::value).filter(it -> it.startsWith(prefix)));
    }

    private void enterAt(AccountId account, Guest guest) {
        Listed known = full.getIfPresent(account);
        if (known != null && known.find(guest).isEmpty()) {
            return;
        }
        AccountOwner owner = environment.owners().owner(account);
        AccountState state = owner.currentOutline();
        if (new Permissions(state, actor(account, guest.id(), state.acls())).hasAnywhere(Right.READ)
                && add(account, guest)
                && !PushMark.GUESTS.lasts(state, guest.until)) {
            PushMark.GUESTS.set(owner, subscriptions.now());
        }
    }

    /** Reads their groups, and the names that these lists deny something. */
    Actor.Guest actor(AccountId account, AccountId guest, Stream<AccessControlList> lists) {
        AccountState state = environment.owners().owner(account).cachedOutline();
        return identifiers
                .guests()
                .in(account, state, new Actor.Guest(guest, identifiers.groups().of(guest)), lists);
    }

    /** Returns false if there is no room. Writes once a day for a guest, and for a new suffix. */
    private boolean add(AccountId account, Guest guest) {
        Table<Listed> table = table(account);
        Optional<Guest> before =
                table.findIfSound(account.toString()).flatMap(it -> it.find(guest));
        boolean hasNewSuffix = before.filter(it -> !it.suffix.equals(guest.suffix)).isPresent();
        if (!hasNewSuffix && before.filter(it -> !it.until.isBefore(guest.until)).isPresent()) {
            return true;
        }
        table.deleteIfDamaged(account.toString()); // guests enter again
        Listed after =
                table.update(account.toString(), row -> Optional.of(with(row, guest)))
                        .orElseThrow();
        if (after.find(guest).isEmpty()) {
            full.put(account, after);
            log.atWarn()
                    .addKeyValue("account", account)
                    .addKeyValue("limit", PushLimits.GUESTS)
                    .log("Too many guests want Web Push; further ones get none for this account");
            return false;
        }
        if (hasNewSuffix) {
            suffixListener.accept(account, guest);
        }
        return true;
    }

    private Listed with(Optional<Listed> row, Guest guest) {
        var added =
                new Guest(guest.account, subscriptions.now().plus(PushLimits.MARKED), guest.suffix);
        return new Listed(
                Stream.concat(
                                lasting(row).filter(it -> !it.account.equals(guest.account)),
                                Stream.of(added))
                        .limit(PushLimits.GUESTS)
                        .toList());
    }

    void dropExpired(SectionName section) {
        Table<Listed> table = table(section);
        table.stream()
                .filter(it ->
                        lasting(Optional.of(it.getValue())).count() < it.getValue().guests.size())
                .forEach(it -> table.update(it.getKey(), this::withoutExpired));
    }

    /** An expired entry may be the last trace of an erased guest. */
    private Optional<Listed> withoutExpired(Optional<Listed> row) {
        return Optional.of(lasting(row).toList()).filter(it -> !it.isEmpty()).map(Listed::new);
    }
}
