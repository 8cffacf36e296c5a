package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.mailbox.watch.Notice;
import io.culver.mailbox.watch.Watch;
import io.culver.mailbox.watch.Watches;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What watched accounts cost while they do not change, and when lost announcements are noticed. */
class IdleWatchesTest {
    private static final int ACCOUNTS = 600;

    private final OwnerRig rig = new OwnerRig(1);
    private final AccountOwners otherNode = rig.node();
    private final List<AccountId> accounts = new ArrayList<>();

    /** The accounts whose heads the watching node has read. */
    private final List<AccountId> reads = new CopyOnWriteArrayList<>();

    private final AccountOwners node;
    private final Watches watches;
    private boolean isStoreDown;
    private int statements;

    IdleWatchesTest() {
        var random = new Random(1);
        for (int i = 0; i < ACCOUNTS; i++) {
            accounts.add(new AccountId(new UUID(random.nextLong(), random.nextLong())));
            rig.log().create(accounts.getLast(), Head.EMPTY);
        }
        rig.withLog(log ->
                new ForwardingLog(log) {
                    @Override
                    public Optional<Head> head(AccountId account) {
                        if (isStoreDown) {
                            throw new MailException(MailError.UNAVAILABLE, "No store");
                        }
                        reads.add(account);
                        statements++;
                        return super.head(account);
                    }

                    @Override
                    public Map<AccountId, Head> heads(List<AccountId> group) {
                        Map<AccountId, Head> heads = super.heads(group);
                        statements -= group.size() - 1;
                        return heads;
                    }
                });
        node = rig.node();
        watches = new Watches(node, Runnable::run, new SimpleMeterRegistry());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void readsEachLogOnceAMinuteAndFewInEachSecond(int frontEnds) {
        frontEnds(frontEnds);
        for (int minute = 0; minute < 3; minute++) {
            List<AccountId> all = new ArrayList<>();
            for (int second = 0; second < 60; second++) {
                List<AccountId> some = readsWithin(1);
                assertTrue(some.size() <= 3 * ACCOUNTS / 60, some.size() + " in a second");
                all.addAll(some);
            }
            assertEachOnce(all);
        }
    }

    @Test
    void readsSeveralLogsInOneStatement() {
        frontEnds(2);
        statements = 0;
        assertEachOnce(readsWithin(60));
        assertTrue(statements <= ACCOUNTS / 10 + 60, statements + " statements");
    }

    @Test
    void aPollReadsOneHeadAlsoIfItLoadsTheAccount() {
        AccountId account = accounts.getFirst();
        Watch frontEnd = watches.begin("imap");

        frontEnd.subscribe(account, node.owner(account).current().seq());
        frontEnd.unsubscribe(account);
        watches.tick();

        assertEquals(List.of(account), reads);
    }

    @Test
    void findsAnotherNodesChangeJustBeforeTheSubscriptionInTheNextSecond() {
        accounts.forEach(it -> node.owner(it).current());
        changeAll();
        Watch frontEnd = frontEnds(1).getFirst();

        readsWithin(1);

        assertEquals(Set.copyOf(accounts), changed(frontEnd));
    }

    @Test
    void aRepeatedSubscriptionCostsNothing() {
        Watch frontEnd = frontEnds(1).getFirst();
        reads.clear();
        accounts.forEach(it -> frontEnd.subscribe(it, ModSeq.ZERO));
        assertEquals(List.of(), reads);
    }

    @Test
    void aRepeatedSubscriptionGetsTheChangesThatTheFrontEndMissed() {
        changeAll();
        Watch frontEnd = frontEnds(1).getFirst();
        assertEquals(Set.copyOf(accounts), changed(frontEnd));
        frontEnd.subscribe(accounts.getFirst(), ModSeq.ZERO);
        assertEquals(Set.of(accounts.getFirst()), changed(frontEnd));
    }

    @Test
    void allFrontEndsLearnOfAnUnannouncedChangeWithinAMinute() {
        List<Watch> frontEnds = frontEnds(3);
        readsWithin(37);
        changeAll();
        readsWithin(60);
        frontEnds.forEach(it -> assertEquals(Set.copyOf(accounts), changed(it)));
    }

    @Test
    void readsEachLogEveryTwentySecondsForAMinuteAfterTheNodesChanged() {
        frontEnds(2);
        readsWithin(7);
        watches.nodesChanged();
        assertEachOnce(readsWithin(20));
        assertEachOnce(readsWithin(20));
        assertEachOnce(readsWithin(20));
        assertEachOnce(readsWithin(60));
    }

    @Test
    void repeatsAFailedReadWithinTwentySeconds() {
        changeAll();
        isStoreDown = true;
        Watch frontEnd = frontEnds(1).getFirst();
        readsWithin(25);
        isStoreDown = false;
        readsWithin(20);
        assertEquals(Set.copyOf(accounts), changed(frontEnd));
    }

    @Test
    void readsALogUntilItsLastFrontEndHasGone() {
        List<Watch> frontEnds = frontEnds(2);
        frontEnds.getFirst().close();
        assertEachOnce(readsWithin(60));
        accounts.forEach(frontEnds.getLast()::unsubscribe);
        assertEquals(List.of(), readsWithin(60));
    }

    private List<Watch> frontEnds(int count) {
        List<Watch> all = Stream.generate(() -> watches.begin("imap")).limit(count).toList();
        all.forEach(watch -> accounts.forEach(it -> watch.subscribe(it, ModSeq.ZERO)));
        return all;
    }

    private void changeAll() {
        accounts.forEach(it -> rig.create(otherNode.owner(it), "a"));
    }

    private List<AccountId> readsWithin(int seconds) {
        reads.clear();
        for (int i = 0; i < seconds; i++) {
            watches.tick();
        }
        return List.copyOf(reads);
    }

    private void assertEachOnce(List<AccountId> read) {
        assertEquals(ACCOUNTS, read.size());
        assertEquals(Set.copyOf(accounts), Set.copyOf(read));
    }

    /** The accounts with a notice that waits. */
    private Set<AccountId> changed(Watch frontEnd) {
        watches.leave(); // from now on, next does not wait
        return Stream.generate(frontEnd::next)
                .takeWhile(Optional::isPresent)
                .map(it -> ((Notice.Changed) it.orElseThrow()).account())
                .collect(Collectors.toSet());
    }
}
