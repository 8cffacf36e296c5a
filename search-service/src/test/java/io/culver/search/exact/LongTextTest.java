package io.culver.search.exact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.MailWithAttachments;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.AccountIndex;
import io.culver.search.index.IndexComparison;
import io.culver.search.ingest.MemoryFeed;
import io.culver.search.ingest.RenewingNode;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.lucene.index.IndexReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The index and the mailbox service's scan read each text to its end. */
@Tag("slow")
class LongTextTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));

    @TempDir private Path directory;

    private final MemoryFeed feed = new MemoryFeed();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<byte[]> mails = new ArrayList<>();
    private ModSeq seq = ModSeq.ZERO;
    private RenewingNode node;

    @BeforeEach
    void start() {
        node = new RenewingNode(directory.resolve("a"), feed, DocumentReader.NONE, timer);
    }

    @AfterEach
    void end() {
        node.close();
        timer.shutdownNow();
    }

    @Test
    void findsTheLastRowOfAnAttachedTable() {
        append("\r\nAbernathy");
        assertFound("abernathy", 1);
        String table = "0;Abernathy\r\n" + rows(32_000) + "1;Zimmermann";
        append(
                new MailWithAttachments("Ledger", "Yours")
                        .attach("text/csv", "a.csv", utf8(table))
                        .octets());

        assertFound("Zimmermann", 2);
        assertFound("abernathy", 1, 2);
        assertFound("yours 0;abernathy");
        assertEquals(List.of(2L), fuzzy("zimermann abernaty ledgers"));
        assertEquals(List.of(), fuzzy("zimermann harbour"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    html     |                  | <p>row #                          | <p>old <b>harbour
                    html     |                  | <a href='https://a.example/#'>    | <img alt='old harbour'>
                    xml      | <all>            | <row number='#'/>                 | <a>old</a><b c='harbour'/>
                    enriched |                  | <bold>row</bold> #~               | old har<bold>bour
                    calendar | BEGIN:VCALENDAR~ | BEGIN:VEVENT~UID:#~END:VEVENT~    | SUMMARY:old har~ bour
                    calendar | BEGIN:VCARD~NOTE:| row #~ of                         | old har~ bour
                    """)
    void readsMarkupToItsEnd(String type, String first, String row, String last) {
        String rows =
                IntStream.range(0, 1_300_000 / (row.length() + 4))
                        .mapToObj(it -> row.replace("#", Integer.toString(it)))
                        .collect(Collectors.joining());
        String text = (first == null ? "" : first) + rows + last;
        append("Content-Type: text/" + type + "\r\n\r\n" + text.replace("~", "\r\n"));
        assertFound("old harbour", 1);
    }

    @Test
    void readsAllOfManyPartsAndOfNestedMessages() {
        String part = "--b\r\nContent-Type: message/rfc822\r\n\r\nSubject: a\r\n\r\n" + rows(20);
        append(
                "Content-Type: multipart/mixed; boundary=b\r\n\r\n"
                        + part.repeat(2_000)
                        + "harbour\r\n--b--");
        assertFound("harbour", 1);
    }

    /** The first text fits the heap, but has too many terms for one document. */
    @ParameterizedTest
    @CsvSource({"200000, 40", "1100000, 500", "1100000, 513", "1100000, 65000"})
    void findsPhrasesAcrossEachBorder(int chars, int length) {
        String text =
                IntStream.range(0, chars / 3)
                        .mapToObj(
                                it -> it % 9 == 0 ? "é" : Integer.toString(it, Character.MAX_RADIX))
                        .collect(Collectors.joining(" "))
                        .substring(0, chars + 40_000);
        append("\r\n" + text);
        int step = Math.max(length / 2, 20);
        int from = SearchLimits.PIECE_CHARS - SearchLimits.PIECE_OVERLAP - 200 - length;
        for (int at = Math.max(0, from); at < SearchLimits.PIECE_CHARS + step; at += step) {
            String phrase = text.substring(at, at + length);
            assertEquals(List.of(1L), node.find(ANNE, new SearchCriteria.Body(phrase), seq));
        }
        String across = text.substring((1 << 16) - length / 2, (1 << 16) + length / 2);
        assertFound(across, 1);
        assertFound(across + "!");
        assertEquals(List.of(1L), fuzzy(text.substring(text.length() - 20)));
    }

    @Test
    void piecesAreOneMessageAndLeaveWithIt() throws IOException {
        append("\r\n" + rows(30_000));
        append("\r\nharbour");
        assertFound("harbour", 2);
        try (var other =
                new RenewingNode(directory.resolve("b"), feed, DocumentReader.NONE, timer)) {
            assertEquals(List.of(2L), other.find(ANNE, new SearchCriteria.Body("harbour"), seq));
            try (var lease = node.indexes().borrow(ANNE);
                    var fresh = other.indexes().borrow(ANNE)) {
                AccountIndex index = lease.index();
                assertEquals(2, index.messages());
                assertFalse(index.read(IndexReader::numDocs) == 2);
                assertTrue(IndexComparison.of(index, fresh.index()).differing().isEmpty());
                index.delete(List.of(new EmailId(1)));
                assertEquals(1, (int) index.read(IndexReader::numDocs));
            }
        }
    }

    private static String rows(int count) {
        return IntStream.range(0, count)
                .mapToObj(it -> it + ";2026-03-01;Transfer;Example Ltd;120.00\r\n")
                .collect(Collectors.joining());
    }

    private void assertFound(String text, long... emails) {
        List<Long> expected = Arrays.stream(emails).boxed().toList();
        var wanted = new SearchCriteria.Body(text);
        assertEquals(expected, node.find(ANNE, wanted, seq), "by the index");
        assertEquals(expected, new OwnerScan(MemoryStore.open(), mails).find(wanted), "by a scan");
    }

    private List<Long> fuzzy(String text) {
        return node.find(ANNE, new SearchCriteria.Fuzzy(new SearchCriteria.Text(text), false), seq);
    }

    private void append(String message) {
        append(utf8(message));
    }

    private void append(byte[] message) {
        mails.add(message);
        seq = feed.append(ANNE, message);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
