package io.culver.search.index;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.IOContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opening, closing and rebuilding indexes. */
class OpenIndexesTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final AccountId BOB = new AccountId(new UUID(0, 2));
    private static final ModSeq SEQ = new ModSeq(7);

    @TempDir private Path root;
    private IndexSettings settings;

    @BeforeEach
    void twoOpenAtATime() {
        settings =
                new IndexSettings(
                        root,
                        2,
                        Duration.ofMinutes(5),
                        100,
                        DataSize.ofMebibytes(8),
                        DataSize.ofMebibytes(256),
                        false);
    }

    @Test
    void keepsItsMessagesWhenReopened() throws IOException {
        fill(ANNE, 1, 2, 3);
        assertContains(ANNE, SEQ, 3);
    }

    @Test
    void replacesAMessageThatItHas() throws IOException {
        fill(ANNE, 1, 2, 3);
        fill(ANNE, 2, 3, 4);
        assertContains(ANNE, SEQ, 4);
    }

    @Test
    void isEmptyWithoutItsDirectory() throws IOException {
        fill(ANNE, 1);
        try (Stream<Path> files = Files.list(directory(ANNE))) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        assertContains(ANNE, ModSeq.ZERO, 0);
    }

    @Test
    void isDeletedIfAnyFileHasAWrongOctet() throws IOException {
        for (String name : namesOfFiles()) {
            fill(BOB, 1, 2);
            Path damaged = directory(BOB).resolve(name);
            byte[] octets = Files.readAllBytes(damaged);
            octets[octets.length / 2] ^= 1;
            Files.write(damaged, octets);
            assertContains(BOB, ModSeq.ZERO, 0);
        }
    }

    /** After a power failure, files that were not synced may be like this. */
    @Test
    void isDeletedIfAnyFileIsIncomplete() throws IOException {
        List<UnaryOperator<byte[]>> endings =
                List.of(
                        _ -> new byte[0],
                        octets -> Arrays.copyOf(octets, octets.length / 2),
                        octets -> new byte[octets.length]);
        for (String name : namesOfFiles()) {
            for (UnaryOperator<byte[]> ending : endings) {
                fill(BOB, 1, 2);
                Path file = directory(BOB).resolve(name);
                Files.write(file, ending.apply(Files.readAllBytes(file)));
                assertContains(BOB, ModSeq.ZERO, 0);
            }
        }
    }

    private List<String> namesOfFiles() throws IOException {
        fill(ANNE, 1, 2);
        try (Stream<Path> files = Files.list(directory(ANNE))) {
            List<String> names =
                    files.map(file -> file.getFileName().toString())
                            .filter(name -> !name.equals("write.lock"))
                            .toList();
            assertTrue(names.size() >= 3, names::toString);
            return names;
        }
    }

    @Test
    void isDeletedIfAFileIsTruncatedOrMissing() throws IOException {
        fill(ANNE, 1);
        Path file = largest(ANNE);
        Files.write(file, new byte[0]);
        assertContains(ANNE, ModSeq.ZERO, 0);
        fill(ANNE, 1);
        Files.delete(largest(ANNE));
        assertContains(ANNE, ModSeq.ZERO, 0);
    }

    @Test
    void refusesTheIndexOfAnotherAccount() throws IOException {
        fill(ANNE, 1);
        Files.createDirectories(directory(BOB));
        try (Stream<Path> files = Files.list(directory(ANNE))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory(BOB).resolve(file.getFileName()));
            }
        }
        assertContains(BOB, ModSeq.ZERO, 0);
    }

    @Test
    void deletesAnIndexOfAnotherVersion() throws IOException {
        try (var files = FSDirectory.open(directory(ANNE));
                var writer = new IndexWriter(files, new IndexWriterConfig())) {
            writer.addDocument(new Document());
            writer.setLiveCommitData(
                    Map.of("format", "1", "account", ANNE.toString(), "indexed_seq", "7")
                            .entrySet());
            writer.commit();
        }
        assertContains(ANNE, ModSeq.ZERO, 0);
    }

    @Test
    void closesTheLeastRecentlyUsedAboveTheLimit() throws IOException {
        try (var indexes = new OpenIndexes(settings, Clock.systemUTC())) {
            AccountIndex first = use(indexes, ANNE);
            assertSame(first, use(indexes, ANNE));
            for (int i = 10; i < 20; i++) {
                use(indexes, new AccountId(new UUID(0, i)));
                assertTrue(indexes.count() <= 2);
            }
            assertNotSame(first, use(indexes, ANNE));
        }
    }

    @Test
    void anIndexOfManySegmentsCountsAsSeveral() throws IOException {
        makeSegments(ANNE, 40);
        try (var indexes = new OpenIndexes(settings.withOpenMax(8), Clock.systemUTC())) {
            use(indexes, ANNE);
            use(indexes, new AccountId(new UUID(0, 10)));
            use(indexes, new AccountId(new UUID(0, 11)));
            assertEquals(3, indexes.count());
            use(indexes, new AccountId(new UUID(0, 12)));
            assertEquals(3, indexes.count());
            for (int i = 13; i < 30; i++) {
                use(indexes, new AccountId(new UUID(0, i)));
            }
            assertEquals(8, indexes.count());
        }
        try (var indexes = new OpenIndexes(settings, Clock.systemUTC())) {
            assertSame(use(indexes, ANNE), use(indexes, ANNE));
        }
    }

    /** Otherwise all other indexes would be closed while a large one is being closed. */
    @Test
    void indexesBeingClosedDoNotCount() throws Exception {
        makeSegments(ANNE, 2);
        Path elsewhere = Files.move(directory(ANNE), root.resolve("elsewhere"));
        var isClosing = new CountDownLatch(1);
        var mayClose = new CountDownLatch(1);
        IndexSource source =
                (account, into, _) -> {
                    if (!account.equals(ANNE)) {
                        return Optional.empty();
                    }
                    try (var files = FSDirectory.open(elsewhere)) {
                        for (String name : files.listAll()) {
                            into.copyFrom(files, name, name, IOContext.DEFAULT);
                        }
                    }
                    return Optional.of(() -> awaitAfter(isClosing, mayClose));
                };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var indexes =
                        new OpenIndexes(settings, source, IndexKeys.none(), Clock.systemUTC())) {
            var _ = threads.submit(() -> discard(indexes));
            isClosing.await();
            try {
                AccountIndex second = use(indexes, BOB);
                var _ = use(indexes, new AccountId(new UUID(0, 3)));
                assertSame(second, use(indexes, BOB));
            } finally {
                mayClose.countDown();
            }
        }
    }

    private static void awaitAfter(CountDownLatch begun, CountDownLatch end) {
        begun.countDown();
        try {
            end.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean discard(OpenIndexes indexes) throws IOException {
        try (var lease = indexes.borrow(ANNE)) {
            lease.discard();
            return true;
        }
    }

    private void makeSegments(AccountId account, int count) throws IOException {
        var config =
                new IndexWriterConfig()
                        .setCodec(MailCodec.get())
                        .setMergePolicy(NoMergePolicy.INSTANCE);
        try (var files = FSDirectory.open(directory(account));
                var writer = new IndexWriter(files, config)) {
            for (int i = 1; i <= count; i++) {
                writer.addDocument(PreparedMail.of(mail(i)).document());
                writer.flush();
            }
            writer.setLiveCommitData(
                    CommitStamp.empty(account)
                            .at(false, SEQ, Optional.empty(), ModSeq.ZERO, false)
                            .toUserData());
            writer.commit();
        }
    }

    @Test
    void keepsOpenWhatIsInUse() throws IOException {
        try (var indexes = new OpenIndexes(settings, Clock.systemUTC())) {
            try (var lease = indexes.borrow(ANNE)) {
                for (int i = 10; i < 20; i++) {
                    use(indexes, new AccountId(new UUID(0, i)));
                }
                lease.index().add(List.of(PreparedMail.of(mail(1))));
                assertSame(lease.index(), use(indexes, ANNE));
            }
        }
    }

    @Test
    void maintenanceCommitsAndClosesIdleIndexes() throws IOException {
        var clock = new ManualClock();
        try (var indexes = new OpenIndexes(settings, clock)) {
            try (var lease = indexes.borrow(ANNE)) {
                lease.index().add(List.of(PreparedMail.of(mail(1))));
            }
            indexes.maintain();
            try (var lease = indexes.borrow(ANNE)) {
                assertEquals(0, lease.index().uncommitted());
            }
            clock.advance(settings.idleAfter().plusSeconds(1));
            indexes.maintain();
            assertEquals(0, indexes.count());
        }
    }

    @Test
    @Tag("slow")
    void mergesSegmentsOfManyIndexes() throws IOException {
        int additions = 60;
        settings = settings.withOpenMax(10);
        try (var indexes = new OpenIndexes(settings, Clock.systemUTC())) {
            for (int i = 1; i <= additions; i++) {
                for (int account = 10; account < 20; account++) {
                    try (var lease = indexes.borrow(new AccountId(new UUID(0, account)))) {
                        lease.index().add(List.of(PreparedMail.of(mail(i))));
                        lease.index().commit(); // adds a segment
                    }
                }
            }
            for (int account = 10; account < 20; account++) {
                try (var lease = indexes.borrow(new AccountId(new UUID(0, account)))) {
                    AccountIndex index = lease.index();
                    eventually(() -> index.read(it -> it.leaves().size()) < additions / 2);
                    assertEquals(additions, index.messages());
                }
            }
        }
    }

    @Test
    void commitsAfterManyChanges() throws IOException {
        try (var indexes = new OpenIndexes(settings, Clock.systemUTC());
                var lease = indexes.borrow(ANNE)) {
            for (int i = 1; i <= settings.commitEvery(); i++) {
                lease.index().add(List.of(PreparedMail.of(mail(i))));
            }
            assertEquals(0, lease.index().uncommitted());
        }
    }

    @Test
    void aDiscardedIndexIsDeleted() throws IOException {
        fill(ANNE, 1);
        try (var indexes = new OpenIndexes(settings, Clock.systemUTC())) {
            try (var lease = indexes.borrow(ANNE)) {
                lease.discard();
            }
            try (var lease = indexes.borrow(ANNE)) {
                assertEquals(ModSeq.ZERO, lease.index().indexedSeq());
            }
        }
    }

    @Test
    void aDiscardedIndexIsDeletedWhenItIsUnused() throws Exception {
        fill(ANNE, 1);
        try (var indexes = new OpenIndexes(settings, Clock.systemUTC());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<ModSeq> next;
            try (var lease = indexes.borrow(ANNE)) {
                lease.discard();
                assertTrue(indexes.tryBorrow(ANNE).isEmpty());
                next = threads.submit(() -> indexedSeq(indexes));
                assertThrows(TimeoutException.class, () -> next.get(50, TimeUnit.MILLISECONDS));
            }
            assertEquals(ModSeq.ZERO, next.get());
        }
    }

    private static ModSeq indexedSeq(OpenIndexes indexes) throws IOException {
        try (var lease = indexes.borrow(ANNE)) {
            return lease.index().indexedSeq();
        }
    }

    private void fill(AccountId account, long... emails) throws IOException {
        try (var indexes = new OpenIndexes(settings, Clock.systemUTC());
                var lease = indexes.borrow(account)) {
            for (long email : emails) {
                lease.index().add(List.of(PreparedMail.of(mail(email))));
            }
            lease.index().setIndexedSeq(SEQ);
        }
    }

    private void assertContains(AccountId account, ModSeq seq, int messages) throws IOException {
        try (var indexes = new OpenIndexes(settings, Clock.systemUTC());
                var lease = indexes.borrow(account)) {
            assertEquals(seq, lease.index().indexedSeq());
            var all =
                    lease.index()
                            .search(MatchAllDocsQuery.INSTANCE, Runnable::run, new Cancellation());
            assertEquals(messages, all.getLongCardinality());
        }
    }

    private static AccountIndex use(OpenIndexes indexes, AccountId account) throws IOException {
        try (var lease = indexes.borrow(account)) {
            return lease.index();
        }
    }

    private Path directory(AccountId account) {
        return root.resolve(account.toString());
    }

    private Path largest(AccountId account) throws IOException {
        try (Stream<Path> files = Files.list(directory(account))) {
            return files.filter(file -> file.toString().endsWith(".cfs")).findFirst().orElseThrow();
        }
    }

    private static MailText mail(long id) {
        var subject = new MailText.Field("Subject", "number " + id);
        return new MailText(
                new EmailId(id), List.of(subject), List.of(), List.of("the body of " + id));
    }
}
