package io.culver.mailbox.heartbeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.limits.HeartbeatLimits;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.testkit.ManualClock;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class HeartbeatGapsTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

    private final ManualClock clock = new ManualClock();
    private final Rows rows = new Rows();
    private final Heartbeat node = new Heartbeat(rows, clock);

    private static final class Rows implements Registry {
        private final Registry stored = MemoryStore.open().accounts().registry();
        private boolean isFull;
        private int reads;

        Row row() {
            return stored.find("store", "heartbeat").orElseThrow();
        }

        void rollBack(Row snapshot) {
            assertTrue(stored.replace(row(), snapshot.value()));
        }

        @Override
        public Registry ownedBy(AccountId account) {
            return this;
        }

        @Override
        public Optional<Row> find(String section, String name) {
            reads++;
            return stored.find(section, name);
        }

        @Override
        public List<Row> list(String section, String after, int limit) {
            return stored.list(section, after, limit);
        }

        @Override
        public boolean add(Row row) {
            return stored.add(row);
        }

        @Override
        public boolean replace(Row expected, Octets next) {
            if (isFull) {
                throw new MailException(MailError.UNAVAILABLE, "The disk is full");
            }
            return stored.replace(expected, next);
        }

        @Override
        public boolean delete(Row expected) {
            return stored.delete(expected);
        }

        @Override
        public void forEach(DirectorySlice first, DirectorySlice last, Consumer<Row> visitor) {
            stored.forEach(first, last, visitor);
        }
    }

    private long gapAtStart() {
        return new Heartbeat(rows, clock).gap().age();
    }

    private void run(Duration time, Heartbeat... nodes) {
        for (long i = 0; i < time.dividedBy(HeartbeatLimits.PERIOD); i++) {
            clock.advance(HeartbeatLimits.PERIOD);
            List.of(nodes).forEach(Heartbeat::renew);
        }
    }

    @Test
    void aRestartIsNoGapButALongerStopIs() {
        assertEquals(0, gapAtStart());
        clock.advance(HeartbeatLimits.GAP);
        assertEquals(0, gapAtStart());
        clock.advance(HeartbeatLimits.GAP.plusSeconds(1));
        assertEquals(241, gapAtStart());
        assertEquals(241, gapAtStart());
    }

    @Test
    void theAgeOfABackupIsNoGap() {
        node.renew();
        Heartbeat.forget(rows);
        clock.advance(YEAR);

        assertEquals(0, gapAtStart());
        clock.advance(TEN_MINUTES);
        assertEquals(YEAR.plus(TEN_MINUTES).toSeconds(), gapAtStart());
    }

    @Test
    void readsNothingForACommitWhileTheRoundRuns() {
        run(TEN_MINUTES, node);
        int before = rows.reads;
        clock.advance(HeartbeatLimits.PERIOD);

        assertEquals(Heartbeat.Gap.NONE, node.gap());
        assertEquals(before, rows.reads);
    }

    @Test
    void noticesAGapBeforeItsRoundInAMachineThatIsResumed() {
        node.renew();
        clock.advance(TEN_MINUTES);

        assertEquals(new Heartbeat.Gap(600, false), node.gap());
    }

    @Test
    void oneNodeThatSleepsIsNoGapOfTheCluster() {
        node.renew();
        run(TEN_MINUTES, new Heartbeat(rows, clock));

        assertEquals(Heartbeat.Gap.NONE, node.gap());
    }

    @Test
    void nodesWhoseClocksDifferFindOneGapAtMost() {
        var ahead = new Heartbeat(rows, Clock.offset(clock, Duration.ofHours(1)));
        run(Duration.ofMinutes(1), node, ahead);
        Heartbeat.Gap first = ahead.gap();

        run(TEN_MINUTES, node, ahead);

        assertEquals(first, node.gap());
        assertEquals(first, ahead.gap());
    }

    @Test
    void runningNodesAgreeThatTheStoreHasGoneBackUnderThem() {
        var other = new Heartbeat(rows, clock);
        node.renew();
        Registry.Row snapshot = rows.row();
        run(Duration.ofSeconds(30), node, other);

        rows.rollBack(snapshot);
        run(HeartbeatLimits.PERIOD, node, other);

        assertEquals(new Heartbeat.Gap(40, false), node.gap());
        assertEquals(new Heartbeat.Gap(40, false), other.gap());
    }

    @Test
    void startsFromOneSnapshotDifferByTheTimeBetweenThemWhateverTheClockSays() {
        for (int days : List.of(1, 30, 365, 20_000, -1, -365, -20_000)) {
            node.renew();
            Registry.Row snapshot = rows.row();
            clock.advance(Duration.ofDays(days));
            long first = gapAtStart();

            rows.rollBack(snapshot);
            clock.advance(TEN_MINUTES);

            assertEquals(600, gapAtStart() - first, days + " days");
        }
    }

    @Test
    void aClockThatIsWrongAgainAndAgainWastesLittle() {
        node.renew();
        for (int i = 0; i < 100; i++) {
            for (Duration wrong : List.of(YEAR, YEAR.multipliedBy(50), YEAR.multipliedBy(-56))) {
                clock.advance(wrong);
                node.renew();
                clock.advance(wrong.negated().plusDays(1));
                node.renew();
            }
        }
        long before = node.gap().age();
        clock.advance(TEN_MINUTES);

        assertTrue(before < Integer.MAX_VALUE / 6);
        assertEquals(before + 600, node.gap().age());
    }

    @Test
    void aHeartbeatThatCannotBeWrittenIsAGap() {
        node.renew();
        rows.isFull = true;
        clock.advance(Duration.ofMinutes(1));
        assertThrows(MailException.class, node::renew);
        assertEquals(Heartbeat.Gap.NONE, node.gap());

        clock.advance(Duration.ofMinutes(2));
        assertEquals(new Heartbeat.Gap(180, true), node.gap());

        rows.isFull = false;
        clock.advance(Duration.ofSeconds(5));
        node.renew();
        assertEquals(new Heartbeat.Gap(185, false), node.gap());
    }

    @Test
    void aDamagedRowIsAGapAndIsReplaced() {
        node.renew();
        rows.rollBack(rows.row().with(Octets.wrap(new byte[] {1, 2})));
        clock.advance(Duration.ofMinutes(1));

        assertEquals(60, gapAtStart());
        assertTrue(Beat.decode(rows.row().value()).isPresent());
    }

    @Test
    void allNodesInheritALaterGapAndCountOnFromIt() {
        var other = new Heartbeat(rows, clock);
        run(Duration.ofMinutes(1), node, other);

        node.inherit(5000);
        node.inherit(4000);
        other.doubt();

        assertEquals(new Heartbeat.Gap(5000, false), other.gap());
        int before = rows.reads;
        assertEquals(other.gap(), node.gap());
        assertEquals(before, rows.reads);
        clock.advance(TEN_MINUTES);
        assertEquals(5600, gapAtStart());
    }
}
