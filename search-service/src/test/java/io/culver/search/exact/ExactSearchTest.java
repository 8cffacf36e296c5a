package io.culver.search.exact;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.sample.MailGenerator;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.Cancellation;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.ingest.AttachmentMetrics;
import io.culver.search.ingest.Extraction;
import io.culver.search.ingest.LogFollower;
import io.culver.search.ingest.MemoryFeed;
import io.culver.search.ingest.RecentReader;
import io.culver.search.query.FindMessages;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The index alone, the index with the recent messages that it lacks, and the mailbox service's scan
 * find exactly the messages that a plain scan of all text finds. Each build checks the same few
 * mailboxes; {@code ./mvnw -Pexact -Dexact.mailboxes=2000} checks more, half of them new.
 */
class ExactSearchTest {
    private static final int MAILBOXES = Integer.getInteger("exact.mailboxes", 8);
    private static final int FRESH = Integer.getInteger("exact.mailboxes", 0) / 2;
    private static final int MESSAGES = 20;
    private static final int NEEDLES = 50;

    @TempDir private Path directory;
    private final MemoryFeed feed = new MemoryFeed();
    private final LuceneThreads threads = new LuceneThreads(1);
    private OpenIndexes indexes;
    private LogFollower follower;
    private RecentReader reader;
    private FindMessages messages;

    @BeforeEach
    void open() {
        indexes = new OpenIndexes(IndexSettings.of(directory), Clock.systemUTC());
        var metrics = new AttachmentMetrics(new SimpleMeterRegistry());
        follower =
                new LogFollower(feed, indexes, threads, DocumentReader.NONE, metrics, (_, _) -> {});
        reader = new RecentReader(feed, indexes, follower, DocumentReader.NONE, metrics);
        messages =
                new FindMessages(indexes, threads, reader, follower, (_, _) -> true, (_, _) -> {});
    }

    @AfterEach
    void close() {
        reader.close();
        follower.close();
        threads.close();
        indexes.close();
    }

    /** The text of these messages is known, because the test wrote it. */
    @Test
    void agreesWithAScanOfWrittenMail() throws IOException {
        for (long seed : seeds()) {
            var random = new SplittableRandom(seed);
            List<WrittenMail> mails = new ArrayList<>();
            for (long id = 1; id <= MESSAGES; id++) {
                mails.add(WrittenMail.of(id, random));
            }
            check(
                    "-Dexact.seed=" + seed,
                    mails.stream().map(WrittenMail::octets).toList(),
                    mails.stream().map(WrittenMail::text).toList(),
                    random);
        }
    }

    /** The text of realistic messages is what the extractor returns. */
    @Test
    @Tag("slow")
    void agreesWithAScanOfGeneratedMail() throws IOException {
        for (long seed : seeds()) {
            var random = new SplittableRandom(seed);
            var generator = new MailGenerator(random);
            checkExtracted(
                    "-Dexact.seed=" + seed,
                    Stream.generate(() -> generator.next().octets()).limit(MESSAGES).toList(),
                    random);
        }
    }

    /** Real mail in mbox format, if there is any: {@code -Dexact.mail=FILE}. */
    @Test
    void agreesWithAScanOfRealMail() throws IOException {
        String file = System.getProperty("exact.mail", "");
        List<byte[]> all = file.isEmpty() ? List.of() : Mbox.read(Path.of(file));
        for (int from = 0; from < all.size(); from += MESSAGES) {
            checkExtracted(
                    "from message " + from,
                    all.subList(from, Math.min(from + MESSAGES, all.size())),
                    new SecureRandom());
        }
    }

    /** Fixed seeds, and new ones. */
    private static List<Long> seeds() {
        Long given = Long.getLong("exact.seed");
        if (given != null) {
            return List.of(given);
        }
        List<Long> seeds = new ArrayList<>();
        var fresh = new SecureRandom();
        for (long i = 1; i <= MAILBOXES; i++) {
            seeds.add(i <= MAILBOXES - FRESH ? i : fresh.nextLong());
        }
        return List.copyOf(seeds);
    }

    private void checkExtracted(String name, List<byte[]> mails, RandomGenerator random)
            throws IOException {
        List<MailText> texts = new ArrayList<>();
        for (byte[] mail : mails) {
            texts.add(Extraction.of(new EmailId(texts.size() + 1L), mail));
        }
        check(name, mails, texts, random);
    }

    private void check(
            String name, List<byte[]> mails, List<MailText> texts, RandomGenerator random)
            throws IOException {
        AccountId account = new AccountId(UUID.randomUUID());
        ModSeq seq = ModSeq.ZERO;
        int indexed = random.nextInt(mails.size());
        for (int i = 0; i < mails.size(); i++) {
            seq = feed.append(account, mails.get(i));
            if (i == indexed) {
                follower.start(account).join();
            }
        }
        var scan = new Scan(texts);
        var owner = new OwnerScan(MemoryStore.open(), mails);
        var needles = new Needles(texts, random);
        List<SearchCriteria> criteria = Stream.generate(needles::next).limit(NEEDLES).toList();
        var cancellation = new Cancellation();
        FindMessages.Found recent =
                messages.find(account, criteria, seq, cancellation, cancellation);
        follower.start(account).join();
        FindMessages.Found found =
                messages.find(account, criteria, seq, cancellation, cancellation);
        for (int i = 0; i < NEEDLES; i++) {
            SearchCriteria wanted = criteria.get(i);
            List<Long> expected = scan.find(wanted);
            assertEquals(expected, emails(found, i), name + ": " + wanted);
            assertEquals(
                    expected,
                    emails(recent, i),
                    name + ", " + (indexed + 1) + " messages indexed: " + wanted);
            assertEquals(
                    owner.decidable(wanted, expected),
                    owner.find(wanted),
                    name + ", without an index: " + wanted);
        }
        feed.delete(account);
        try (var lease = indexes.borrow(account)) {
            lease.discard();
        }
    }

    private static List<Long> emails(FindMessages.Found found, int criterion) {
        return Arrays.stream(found.emails().get(criterion).toArray()).boxed().toList();
    }
}
