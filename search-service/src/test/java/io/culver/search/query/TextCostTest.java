package io.culver.search.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.culver.mime.text.FoldedMail;
import io.culver.mime.text.MailText;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.SearchCriteria;
import io.culver.search.ingest.Extraction;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a text of 2 MB costs, whatever its letters are: all allocations, including garbage. {@code
 * LongTextHeapTest} bounds what is live.
 */
@Tag("slow")
class TextCostTest {
    private static final int OCTETS = 2_000_000;

    /** Besides the terms. Most of it is garbage at once. */
    private static final long ALLOCATED_MAX = DataSize.ofMebibytes(96).octets();

    /**
     * What Lucene allocates for each different term: 24 octets in arrays that grow by an eighth,
     * and so 9 times that; about 100 in its hash table and pools; and about 200 to write the term.
     */
    private static final long ALLOCATED_PER_TERM = 512;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final SearchCriteria.OfText WANTED = new SearchCriteria.Text("old harbour");

    @TempDir private Path directory;

    static Stream<Named<Supplier<byte[]>>> messages() {
        return Stream.of(
                repeated("plain", "ß"),
                repeated("plain", "İΣΐ"),
                repeated("plain", "\uFDFA"),
                repeated("plain", "\uFDFA\u0301"),
                repeated("plain", "¼"),
                repeated("plain", "\u0301\u0316"),
                repeated("plain", "\u1100\u1161\u11A8"),
                repeated("plain", "a\u00AD"),
                repeated("plain; format=flowed; delsp=yes", "ß \r\n"),
                repeated("html", "&szlig;&a"),
                repeated("html", "<a href=" + "Σ".repeat(2_000) + ">"),
                random("Chinese", 0x4E00, 0x9FFF, 1_000),
                random("Hangul", 0xAC00, 0xD7A3, 3),
                random("any", 0x80, 0x2FFFF, 60),
                Named.of("binary", () -> message("plain", binary())));
    }

    /** Fills the tables of characters, which a process does once. */
    @BeforeAll
    static void foldAllCharacters() {
        var all = new StringBuilder();
        IntStream.range(0, 0x30000).forEach(all::appendCodePoint);
        assertTrue(
                FoldedMail.of(Extraction.of(new EmailId(1), message("plain", utf8(all.toString()))))
                        .contains(WANTED));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void isIndexedAndSearchedInBoundedMemory(Supplier<byte[]> made) {
        byte[] message = made.get();
        try (var account = new OneAccount(directory)) {
            account.body("Öl"); // loads the classes
            long before = THREADS.getCurrentThreadAllocatedBytes();

            MailText text = Extraction.of(new EmailId(2), message);
            account.add(text);
            assertEquals(List.of(2L), account.find(WANTED));

            long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
            assertTrue(
                    allocated < ALLOCATED_MAX + account.terms() * ALLOCATED_PER_TERM,
                    allocated + " octets, " + account.terms() + " terms");
            assertTrue(FoldedMail.of(text).contains(WANTED));
            assertEquals(List.of(), account.find(new SearchCriteria.Body("new harbour")));
        }
    }

    private static Named<Supplier<byte[]>> repeated(String type, String unit) {
        int count = OCTETS / utf8(unit).length;
        String name = type + ": " + unit.substring(0, Math.min(unit.length(), 12)).strip();
        return Named.of(name, () -> message(type, utf8(unit.repeat(count))));
    }

    /** Words of this length, with characters of a range. */
    private static Named<Supplier<byte[]>> random(String name, int first, int last, int word) {
        return Named.of(
                name,
                () -> {
                    var random = new Random(1);
                    var text = new StringBuilder();
                    int count = OCTETS / utf8(Character.toString(last)).length;
                    for (int i = 1; i <= count; i++) {
                        text.appendCodePoint(
                                i % (word + 1) == 0 ? ' ' : random.nextInt(first, last + 1));
                    }
                    return message("plain", utf8(text.toString()));
                });
    }

    private static byte[] binary() {
        byte[] octets = new byte[OCTETS];
        new Random(1).nextBytes(octets);
        return octets;
    }

    private static byte[] message(String type, byte[] body) {
        byte[] head = utf8("Content-Type: text/" + type + "; charset=utf-8\r\n\r\n");
        // After the terms that fit into one document.
        int half = body.length / 2;
        byte[] wanted = utf8("> The old harbour. ");
        return ByteBuffer.allocate(head.length + wanted.length + body.length)
                .put(head)
                .put(body, 0, half)
                .put(wanted)
                .put(body, half, body.length - half)
                .array();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
