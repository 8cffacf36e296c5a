package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.SweepShare;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.mailbox.upkeep.SweepRounds;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes sweep their slices of the directory as the clock says, at a limited rate. */
class SweepRoundsTest {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration ROUND = Duration.ofSeconds(20).multipliedBy(1024);

    /** One in each slice of the memory store. */
    private static final List<AccountId> ACCOUNTS =
            LongStream.range(0, 1024)
                    .mapToObj(it -> new AccountId(new UUID(1L << 20, it)))
                    .toList();

    private static final AccountId BROKEN = ACCOUNTS.get(3);

    private final List<AccountId> headsRead = new ArrayList<>();
    private final List<Duration> pauses = new ArrayList<>();
    private final List<AccountId> forwarded = new ArrayList<>();
    private List<AccountId> foreign = List.of();
    private SweepShare share = SweepShare.ALL;
    private Runnable onPause = () -> {};
    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig = new OwnerRig(3).with(clock).withLog(WatchedLog::new);

    private final class WatchedLog extends ForwardingLog {
        WatchedLog(AccountLog log) {
            super(log);
        }

        @Override
        public Optional<Head> head(AccountId account) {
            headsRead.add(account);
            if (account.equals(BROKEN)) {
                throw new MailException(MailError.UNAVAILABLE, "No answer");
            }
            return super.head(account);
        }
    }

    private final Peers peers =
            new Peers() {
                @Override
                public SweepShare sweepShare() {
                    return share;
                }

                @Override
                public boolean belongsElsewhere(AccountId account) {
                    return foreign.contains(account);
                }

                @Override
                public void announce(AccountId account, ModSeq seq) {}

                @Override
                public boolean sweep(AccountId account) {
                    return forwarded.add(account);
                }

                @Override
                public void onMove(Runnable listener) {}
            };

    @BeforeEach
    void addAccounts() {
        for (AccountId it : ACCOUNTS) {
            rig.store()
                    .accounts()
                    .directory()
                    .add(new DirectoryEntry(login(it), it, new PasswordHash("$x$")));
        }
    }

    private static LoginName login(AccountId account) {
        return new LoginName("u" + account.value());
    }

    /** Starts a node, and stops it after this time. */
    private void runFor(Duration time) {
        Instant end = clock.instant().plus(time);
        runUntil(INTERVAL, () -> clock.instant().isAfter(end));
    }

    private void runUntil(Duration interval, BooleanSupplier isStopping) {
        AccountOwners node = rig.node();
        Pause pause =
                time -> {
                    onPause.run();
                    pauses.add(time);
                    clock.advance(time);
                    if (isStopping.getAsBoolean()) {
                        throw new CancellationException("The node is stopping");
                    }
                };
        var sweeps =
                new SweepRounds(
                        rig.store().accounts().directory(),
                        node.retention()::sweep,
                        rig.removals(node),
                        peers,
                        clock,
                        interval,
                        rig.meters());
        new Rounds(Runnable::run, peers, pause, rig.meters()).run(sweeps.round());
    }

    private double count(String counter) {
        return rig.meters().counter(counter).count();
    }

    @Test
    void sweepsEachAccountOnceARoundDespiteFailures() {
        runFor(ROUND.plusMinutes(6));

        assertEquals(Set.copyOf(ACCOUNTS), Set.copyOf(headsRead.subList(0, 1024)));
        assertEquals(headsRead.subList(0, 60), headsRead.subList(1024, 1084));
        assertTrue(headsRead.size() < 1_090);
        assertTrue(Collections.frequency(pauses, INTERVAL) >= headsRead.size());
        assertEquals(headsRead.size(), count("culver_sweeper_accounts_total"));
        assertEquals(
                Collections.frequency(headsRead, BROKEN), count("culver_sweeper_failures_total"));
        assertEquals(1, count("culver_sweeper_rounds_total"));
    }

    @Test
    @Tag("slow")
    void estimatesALargeShare() {
        var random = new Random(1);
        for (int i = ACCOUNTS.size(); i < 30_000; i++) {
            var id = new AccountId(new UUID(random.nextLong(), random.nextLong()));
            rig.store()
                    .accounts()
                    .directory()
                    .add(new DirectoryEntry(login(id), id, new PasswordHash("$x$")));
        }
        List<Double> counts = new ArrayList<>();
        onPause =
                () ->
                        rig.meters()
                                .find("culver_accounts")
                                .gauges()
                                .forEach(it -> counts.add(it.value()));
        runUntil(INTERVAL, () -> !counts.isEmpty());

        assertEquals(30_000, counts.getFirst(), 2_000);
        assertNotEquals(30_000, counts.getFirst(), "all were listed");
    }

    /** Without the count, there would seem to be no accounts for hours after each start. */
    @Test
    void countsAndSweepsOnlyItsShare() {
        share = new SweepShare(it -> it.index() % 4 == 0, ACCOUNTS.get(8)::equals);
        onPause =
                () -> {
                    if (!headsRead.isEmpty()) {
                        assertEquals(256, rig.meters().get("culver_accounts").gauge().value());
                    }
                };
        runFor(ROUND);
        assertEquals(255, Set.copyOf(headsRead).size());
        assertTrue(
                headsRead.stream().map(ACCOUNTS::indexOf).allMatch(it -> it % 4 == 0 && it != 8));
    }

    @Test
    void accountsAreSweptByTheirOwnNodes() {
        foreign = ACCOUNTS.subList(24, 1024);
        runFor(ROUND);
        assertEquals(Set.copyOf(ACCOUNTS.subList(0, 24)), Set.copyOf(headsRead));
        assertEquals(Set.copyOf(foreign), Set.copyOf(forwarded));
    }

    @Test
    @Tag("slow")
    void aNodeThatRestartsEachHourCompletesTheRound() {
        for (int hour = 0; hour < 6; hour++) {
            runFor(Duration.ofMinutes(50));
            clock.advance(Duration.ofMinutes(10));
        }
        assertEquals(Set.copyOf(ACCOUNTS), Set.copyOf(headsRead));
        assertTrue(headsRead.size() < 1_300);
    }

    @Test
    @Tag("slow")
    void aNodeThatRunsAtTheSameHoursEachDayReachesAllAccounts() {
        for (int day = 0; day < 5; day++) {
            runFor(Duration.ofHours(2));
            clock.advance(Duration.ofHours(22));
        }
        assertEquals(Set.copyOf(ACCOUNTS), Set.copyOf(headsRead));
    }

    /** The other node died ten minutes before this one noticed it. */
    @Test
    void catchesUpOnSlicesThatItTakesOver() {
        share = new SweepShare(it -> it.index() % 2 == 0, _ -> false);
        Instant noticed = clock.instant().plus(Duration.ofMinutes(15));
        List<AccountId> before = new ArrayList<>();
        onPause =
                () -> {
                    if (before.isEmpty() && clock.instant().isAfter(noticed)) {
                        before.addAll(headsRead);
                        share = SweepShare.ALL;
                    }
                };
        runFor(Duration.ofMinutes(17));

        for (AccountId own : before.subList(before.size() - 15, before.size())) {
            assertTrue(headsRead.contains(ACCOUNTS.get(ACCOUNTS.indexOf(own) + 1)));
        }
        assertEquals(Set.copyOf(headsRead).size(), headsRead.size());
    }

    @Test
    void aNodeThatIsSlowerThanTheClockLeavesNothingOut() {
        runUntil(Duration.ofMinutes(2), () -> headsRead.size() == 1024);
        assertEquals(1024, Set.copyOf(headsRead).size());
    }

    @Test
    void removesDeletedAccountsWithTheirSlice() {
        List<AccountId> deleted =
                ACCOUNTS.stream().filter(it -> ACCOUNTS.indexOf(it) % 8 == 0).toList();
        deleted.forEach(
                it -> rig.store().accounts().directory().delete(login(it), clock.instant()));
        clock.advance(Duration.ofDays(365));
        runFor(Duration.ofMinutes(30));

        List<AccountId> left = new ArrayList<>();
        rig.store().accounts().directory().forEachDeletion(it -> left.add(it.entry().account()));
        assertEquals(deleted.size() - 17, left.size(), 1); // an eighth of 45 minutes' slices
    }
}
