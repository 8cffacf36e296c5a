package io.culver.node.feature.webhook.position;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.receiver.Positions;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.feature.webhook.domain.AccountPositions.FeedKey;
import io.culver.testkit.ManualClock;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three nodes commit to one account and send its events, by seed. Commits pause after their
 * position was written, calls of the store fail or are overtaken, and nodes die.
 */
class SharedPositionsTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 1));
    private static final List<FeedKey> KEYS =
            List.of(
                    new FeedKey(256, Optional.empty()),
                    new FeedKey(258, Optional.empty()),
                    new FeedKey(256, Optional.of(new DomainName("a.example"))));

    private final SharedPositionRows rows = MemoryStore.open().positions().shared();
    private final ManualClock clock = new ManualClock();
    private final Random random = new Random(0);
    private final List<SharedPositions> nodes = new ArrayList<>();
    private final Set<Integer> working = new HashSet<>();

    /** For each entry, the receivers that want it and have not got it. */
    private final List<Set<FeedKey>> log = new ArrayList<>();

    /** Commits that have written their positions, and can still be appended. */
    private final List<Set<FeedKey>> paused = new ArrayList<>();

    private boolean hasFaults;
    private int writes;

    private SharedPositions newNode() {
        var port =
                (SharedPositionRows)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {SharedPositionRows.class},
                                (_, method, arguments) -> {
                                    disturb();
                                    writes += method.getName().startsWith("swap") ? 1 : 0;
                                    Object result = method.invoke(rows, arguments);
                                    disturb();
                                    return result;
                                });
        return new SharedPositions(port, clock, random);
    }

    private void disturb() {
        while (hasFaults && random.nextInt(3) == 0) {
            step();
        }
        if (hasFaults && random.nextInt(30) == 0) {
            throw new MailException(MailError.OUTCOME_UNKNOWN, "The store does not answer");
        }
    }

    private void step() {
        int number = random.nextInt(nodes.size());
        if (!working.add(number)) {
            return;
        }
        try {
            SharedPositions node = nodes.get(number);
            int choice = random.nextInt(40);
            if (choice < 10) {
                prepare(node, Set.copyOf(List.of(anyKey(), anyKey())));
            } else if (choice < 18) {
                append(1 + random.nextInt(random.nextBoolean() ? 2 : 40));
            } else if (choice < 35) {
                send(
                        node,
                        anyKey(),
                        random.nextBoolean(),
                        random.nextInt(3) == 0 ? 1 : Integer.MAX_VALUE);
            } else if (choice < 39) {
                node.storeAll();
            } else {
                nodes.set(number, newNode());
            }
        } catch (MailException _) {
            // A later step repeats it.
        } finally {
            working.remove(number);
        }
    }

    private FeedKey anyKey() {
        return KEYS.get(random.nextInt(KEYS.size()));
    }

    private void prepare(SharedPositions node, Set<FeedKey> keys) {
        int base = log.size();
        node.expect(ACCOUNT, keys, new ModSeq(base));
        if (base == log.size()) {
            paused.add(keys);
        }
    }

    /** Without a paused commit, it is one that nobody wants. */
    private void append(int entries) {
        Set<FeedKey> keys = paused.isEmpty() ? Set.of() : paused.get(random.nextInt(paused.size()));
        IntStream.range(0, entries).forEach(_ -> log.add(new HashSet<>(keys)));
        paused.clear();
    }

    private void send(SharedPositions node, FeedKey key, boolean isCalled, int most) {
        Positions positions = node.of(key, isCalled);
        positions
                .find(ACCOUNT)
                .ifPresent(row -> {
                    int from = (int) row.position().known().value();
                    assertTrue(from <= firstUnsent(key), "events would be sent out of order");
                    int to = from + Math.min(most, log.size() - from);
                    log.subList(from, to).forEach(it -> it.remove(key));
                    if (isCalled) {
                        var _ =
                                positions.advance(
                                        ACCOUNT,
                                        row,
                                        LogPosition.after(new ModSeq(to)),
                                        to == log.size());
                    } else {
                        positions.confirm(
                                ACCOUNT, row, LogPosition.after(new ModSeq(to)), to == log.size());
                    }
                });
    }

    private int firstUnsent(FeedKey key) {
        return (int) log.stream().takeWhile(it -> !it.contains(key)).count();
    }

    @RepeatedTest(40)
    @Tag("slow")
    void whatIsUnsentOrCanStillBeAppendedHasAPosition(RepetitionInfo seed) {
        random.setSeed(seed.getCurrentRepetition());
        IntStream.range(0, 3).forEach(_ -> nodes.add(newNode()));
        var observer = new SharedPositions(rows, clock, random);
        hasFaults = true;
        for (int i = 0; i < 200; i++) {
            step();
            for (FeedKey key : KEYS) {
                if (firstUnsent(key) < log.size()
                        || paused.stream().anyMatch(it -> it.contains(key))) {
                    assertTrue(
                            observer.read(ACCOUNT).of(key).orElseThrow().position().known().value()
                                    <= firstUnsent(key));
                }
            }
        }

        append(PositionLimits.COVERED_ENTRIES);
        KEYS.forEach(it -> send(observer, it, false, Integer.MAX_VALUE));
        assertTrue(log.stream().allMatch(Set::isEmpty));
        assertEquals(Optional.empty(), rows.find(ACCOUNT));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "65, 2", "641, 11"})
    void oneWriteServesAllReceiversAndManyCommits(int commits, int expected) {
        SharedPositions node = newNode();
        for (int i = 0; i < commits; i++) {
            prepare(node, Set.copyOf(KEYS));
            append(1);
            KEYS.forEach(it -> send(node, it, true, 1));
        }
        node.storeAll();

        assertEquals(expected, writes);
        assertEquals(Optional.empty(), rows.find(ACCOUNT));
    }

    @Test
    void aDamagedRowStopsNoCommit() {
        assertTrue(rows.swap(ACCOUNT, Optional.empty(), new UUID(0, 1), Octets.wrap(new byte[9])));
        SharedPositions node = newNode();

        prepare(node, Set.copyOf(KEYS));

        assertEquals(Set.copyOf(KEYS), node.read(ACCOUNT).receivers().keySet());
    }
}
