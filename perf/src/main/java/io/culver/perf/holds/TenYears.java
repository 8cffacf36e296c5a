package io.culver.perf.holds;

import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.ThreadId;
import io.culver.model.UidSet;
import io.culver.node.feature.backup.Renewals;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.feature.past.timeline.Timelines;
import io.culver.perf.report.Samples;
import io.culver.testkit.ManualClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/**
 * Two accounts get the same changes for years, on a manual clock, and one is under hold. They have
 * no contents, as neither a load nor the rows of a timeline read any.
 */
final class TenYears {
    private static final AccountId FREE = new AccountId(new UUID(1, 1));
    private static final AccountId HELD = new AccountId(new UUID(2, 2));
    private static final int MESSAGES_A_DAY = 30;
    private static final int ROUNDS = 101;

    private final ManualClock clock = new ManualClock();
    private final Store store = MemoryStore.open();

    String measure(int years) {
        AccountOwners node = node();
        for (AccountId account : List.of(FREE, HELD)) {
            store.accountLog().create(account, Head.EMPTY);
            node.retention().setPeriod(account, Optional.of(MailboxServiceConfig.RETENTION));
            execute(
                    node.owner(account),
                    new Request.CreateMailbox(MailboxName.INBOX, Optional.empty()));
        }
        var matter = new Matter("0".repeat(16), HeldMail.MATTER, clock.instant());
        new HoldStore(store.accounts().registry(), store.marks(), clock)
                .accept(HELD, List.of(Hold.of(matter, new LoginName("held"), clock.instant())));
        for (int day = 0; day < 365 * years; day++) {
            clock.advance(Duration.ofDays(1));
            passDay(node, FREE);
            passDay(node, HELD);
        }
        node.close();

        long messages = 365L * years * MESSAGES_A_DAY;
        if (arrivals(HELD) != messages || arrivals(FREE) > 60 * MESSAGES_A_DAY) {
            throw new IllegalStateException(
                    "kept: " + arrivals(HELD) + " under hold, " + arrivals(FREE) + " without");
        }
        return String.format(
                Locale.ROOT,
                "%d years, %,d entries, all kept; history and checkpoints %.1f MB (without a hold: %.1f); load %s; timeline %s",
                years,
                store.accountLog().head(HELD).orElseThrow().seq().value(),
                megabytes(HELD),
                megabytes(FREE),
                compare((owners, it) -> owners.owner(it).current()),
                compare(this::timeline));
    }

    private AccountOwners node() {
        AccountOwners node =
                Renewals.owners(store, Thread::startVirtualThread, clock, new SecureRandom());
        node.guard().pauseWhile(() -> false); // it is to sweep like a server
        return node;
    }

    /** Each message is read, and two of three are deleted. */
    private void passDay(AccountOwners node, AccountId account) {
        AccountOwner owner = node.owner(account);
        for (int i = 0; i < MESSAGES_A_DAY; i++) {
            MailboxState inbox = owner.cached().mailbox(MailboxName.INBOX).orElseThrow();
            UidSet uid = UidSet.of(inbox.uidNext());
            EmailId email = owner.newEmailIds(1);
            var message =
                    new NewMessage(
                            email,
                            new DataSize(30_000),
                            Flags.NONE,
                            InternalDate.of(clock.instant()),
                            Optional.empty(),
                            ThreadId.alone(email));
            execute(owner, new Request.AppendMessages(MailboxName.INBOX, List.of(message)));
            for (Flag flag : List.of(Flag.SEEN, i % 3 == 0 ? Flag.ANSWERED : Flag.DELETED)) {
                execute(
                        owner,
                        new Request.StoreFlags(
                                inbox.id(), uid, new FlagChange.Add(Flags.of(flag))));
            }
            execute(owner, new Request.Expunge(inbox.id(), uid));
        }
        node.retention().sweep(account);
    }

    private static void execute(AccountOwner owner, Request request) {
        owner.execute(new OpId(UUID.randomUUID()), request);
    }

    private long arrivals(AccountId account) {
        var count = new AtomicLong();
        node().owner(account)
                .replayAll((_, _, entry) -> {
                    count.addAndGet(entry.change().contents().size());
                    return true;
                });
        return count.get();
    }

    private double megabytes(AccountId account) {
        return store.snapshots().list(account).stream()
                        .mapToLong(it -> store.snapshots().get(account, it).size())
                        .sum()
                / 1e6;
    }

    private Object timeline(AccountOwners owners, AccountId account) {
        var restore =
                new RestoreMail(
                        owners,
                        store.messages(),
                        (_, _) -> Map.of(),
                        new NewMailNotices((_, _) -> {}, Runnable::run),
                        new SecureRandom());
        Reading reading =
                new Timelines(
                                owners,
                                new AclIdentifiers(store.accounts(), Runnable::run),
                                store.messages(),
                                restore)
                        .of(account);
        return reading.all(reading.own());
    }

    /** Medians of runs by turns, each on a new node. */
    private String compare(BiFunction<AccountOwners, AccountId, Object> work) {
        List<Double> free = new ArrayList<>();
        List<Double> held = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            free.add(millis(work, FREE));
            held.add(millis(work, HELD));
        }
        double with = Samples.of(held).median();
        return String.format(
                Locale.ROOT,
                "%.1f ms, %.2f times that without (wanted: at most 2)",
                with,
                with / Samples.of(free).median());
    }

    private double millis(BiFunction<AccountOwners, AccountId, Object> work, AccountId account) {
        AccountOwners node = node();
        long begun = System.nanoTime();
        var _ = work.apply(node, account);
        return (System.nanoTime() - begun) / 1e6;
    }
}
