package io.culver.node.admin.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.Origin;
import io.culver.node.admin.account.TestNode;
import io.culver.node.frame.api.Caller;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several nodes on one store, which come and go. */
class FiguresTest {
    private static final byte[] MESSAGE =
            "Subject: a\r\n\r\ntext\r\n".getBytes(StandardCharsets.UTF_8);
    private static final Origin MTA = new Origin.Delivery("a");

    private final ManualClock clock = new ManualClock();
    private final Store store = MemoryStore.open();
    private final Registry registry = store.accounts().registry();
    private final Random random = new Random(1);

    private static void store(TestNode node, AccountId account, Origin origin) {
        var attempt = Attempt.first(new OpId(UUID.randomUUID()));
        CallOrigin.during(
                origin,
                () -> {
                    var upload =
                            node.core().mail().appends().begin(account, attempt, MailboxName.INBOX);
                    upload.start(new DataSize(MESSAGE.length), Flags.NONE, Optional.empty());
                    upload.write(ByteBuffer.wrap(MESSAGE));
                    return upload.commit();
                });
    }

    private static void report(TestNode node) {
        Round round =
                node.node.rounds().stream()
                        .filter(it -> it.name().equals("figures"))
                        .findAny()
                        .orElseThrow();
        var waits = new AtomicInteger();
        node.core()
                .node()
                .rounds()
                .run(
                        round.waitingBy(_ -> {
                            if (waits.incrementAndGet() > 1) {
                                throw new CancellationException();
                            }
                        }));
    }

    private static List<Hour> newestFirst(TestNode node) {
        return node.node.dispatcher().run(new ShowFigures(), Caller.OPERATOR).hours().reversed();
    }

    private static Hour hour(Instant begin, long accounts, long messages, long deliveries) {
        return new Hour(
                begin,
                Optional.of(accounts),
                Optional.of(messages * MESSAGE.length),
                Optional.of(0L),
                Optional.of(deliveries));
    }

    private DayRecorder recorder(Registry rows, String node, long deliveries) {
        return new DayRecorder(
                rows,
                () -> deliveries,
                () -> new Disk(Optional.of(node), deliveries, 1L << 40),
                clock,
                random);
    }

    @Test
    void addsUpAllNodesAndOutlastsThem(@TempDir Path data) throws IOException {
        Instant begin = clock.instant();
        try (var one = new TestNode(data, store, clock);
                var two = new TestNode(data, store, clock)) {
            AccountId ada = one.accounts().find(one.add("ada"));
            store(one, ada, MTA);
            store(two, ada, new Origin.Filter("b"));
            store(two, ada, new Origin.Operator());
            List.of(one, two, one, two).forEach(FiguresTest::report);
            assertEquals(hour(begin, 1, 3, 2), newestFirst(one).getFirst());

            clock.advance(Duration.ofHours(2));
            store(two, two.accounts().find(two.add("bob")), MTA);
        }
        try (var next = new TestNode(data, store, clock)) {
            assertEquals(
                    List.of(
                            hour(clock.instant(), 2, 4, 1),
                            Hour.unknown(begin.plus(Duration.ofHours(1))),
                            hour(begin, 1, 3, 2)),
                    newestFirst(next).subList(0, 3));
            clock.advance(Duration.ofHours(22));
            assertEquals(
                    1,
                    newestFirst(next).stream().mapToLong(it -> it.deliveries().orElse(0L)).sum());
        }
    }

    @Test
    void aWriteWithoutAnAnswerCountsOnce() {
        InvocationHandler losesAnswers =
                (_, method, arguments) -> {
                    Object result = method.invoke(registry, arguments);
                    if (method.getName().equals("add")) {
                        throw new MailException(MailError.OUTCOME_UNKNOWN, "no answer");
                    }
                    return result;
                };
        var rows =
                (Registry)
                        Proxy.newProxyInstance(
                                Registry.class.getClassLoader(),
                                new Class<?>[] {Registry.class},
                                losesAnswers);
        DayRecorder node = recorder(rows, "a", 7);
        assertThrows(MailException.class, () -> node.save(DayRecorder.Levels.NONE));
        node.save(DayRecorder.Levels.NONE);
        assertEquals(
                Optional.of(7L),
                node.read(DayRecorder.Levels.NONE).at(clock.instant()).deliveries());
    }

    @Test
    void keepsThePeakAndTheLastDiskOfEachRunningNode() {
        recorder(registry, "gone", 1)
                .save(new DayRecorder.Levels(Optional.empty(), Optional.of(9L)));
        clock.advance(FigureLimits.REPORT_AGE);
        recorder(registry, "restarted", 2).save(DayRecorder.Levels.NONE);
        recorder(registry, "restarted", 3)
                .save(new DayRecorder.Levels(Optional.empty(), Optional.of(4L)));
        StoredDay day = recorder(registry, "own", 5).read(DayRecorder.Levels.NONE);
        assertEquals(List.of(5L, 3L), day.disks(clock.instant()).stream().map(Disk::free).toList());
        assertEquals(Optional.of(9L), day.hoursUntil(clock.instant()).getLast().connections());
    }

    @Test
    @Tag("slow")
    void theRowIsBounded() {
        DayRecorder first = recorder(registry, "first", 7);
        first.save(DayRecorder.Levels.NONE);
        for (int i = 0; i < FigureLimits.REPORTS; i++) {
            clock.advance(Duration.ofHours(1));
            recorder(registry, "n".repeat(255) + i, 1).save(DayRecorder.Levels.NONE);
        }
        StoredDay day = first.read(DayRecorder.Levels.NONE);
        assertEquals(FigureLimits.REPORTS, day.reports().size());
        assertEquals(FigureLimits.STORED_HOURS, day.hours().size());
        assertEquals(
                Collections.nCopies(24, Optional.of(1L)),
                day.hoursUntil(clock.instant()).stream().map(Hour::deliveries).toList());
    }

    @Test
    void manyAccountsAreKnownOnceEachSliceIsCounted(@TempDir Path data) throws IOException {
        try (var node = new TestNode(data, store, clock)) {
            var totals =
                    new AccountTotals(
                            store.accounts().directory(), node.core().mail().owners(), registry);
            for (int i = 0; i < FigureLimits.COUNTED_AT_ONCE; i++) {
                node.accounts().findOrAdd(new LoginName("user" + i));
            }
            assertEquals(Optional.of(200L), newestFirst(node).getFirst().accounts());
            store(node, node.accounts().find(node.add("ada")), MTA);
            assertTrue(totals.areMany());

            DirectorySlice.ALL.subList(0, 700).forEach(it -> totals.count(it, () -> {}));
            assertEquals(Optional.empty(), newestFirst(node).getFirst().accounts());
            DirectorySlice.ALL.stream().skip(300).forEach(it -> totals.count(it, () -> {}));
            assertEquals(hour(clock.instant(), 201, 1, 1), newestFirst(node).getFirst());
        }
    }

    @Test
    void findsTwinsOfEarlierVersionsAmongFewAndMany(@TempDir Path data) throws IOException {
        try (var node = new TestNode(data, store, clock)) {
            AccountDirectory directory = store.accounts().directory();
            var totals = new AccountTotals(directory, node.core().mail().owners(), registry);
            LoginName sharp = node.add("weiß");
            assertEquals(List.of(), totals.twins());
            assertTrue(
                    directory.add(
                            new DirectoryEntry(
                                    new LoginName("weiss"),
                                    new AccountId(new UUID(1, 1)),
                                    PasswordHash.NONE)));
            assertEquals(List.of(sharp), totals.twins());
            for (int i = 0; i < FigureLimits.COUNTED_AT_ONCE; i++) {
                node.accounts().findOrAdd(new LoginName("user" + i));
            }
            DirectorySlice.ALL.forEach(it -> totals.count(it, () -> {}));
            assertEquals(List.of(sharp), totals.twins());
        }
    }
}
