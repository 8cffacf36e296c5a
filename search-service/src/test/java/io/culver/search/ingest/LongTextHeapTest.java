package io.culver.search.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mime.MessageReader;
import io.culver.model.AccountId;
import io.culver.model.ContentRange;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.SearchCriteria;
import io.culver.model.Span;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.IndexSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** A process indexes and searches texts that are each longer than its heap. */
@Tag("slow")
class LongTextHeapTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final DataSize HEAP = DataSize.ofMebibytes(32);
    private static final DataSize BUFFER = DataSize.ofMebibytes(4);

    @TempDir private Path directory;

    @Test
    void findsTheEndOfEachText() throws IOException, InterruptedException {
        try (Writer out = Files.newBufferedWriter(directory.resolve("mail"))) {
            out.write("Content-Type: multipart/mixed; boundary=b\r\n");
            for (String type : List.of("csv", "html")) {
                out.write("\r\n--b\r\nContent-Type: text/" + type + "\r\n\r\n");
                // Each row is a term of its own, so the terms do not fit the heap either.
                String padding = type.substring(0, 1).repeat(53);
                for (long row = 0; row < HEAP.octets() / 60; row++) {
                    out.write(padding + (1_000_000 + row) + "\r\n");
                }
                out.write("the end of " + type);
            }
            out.write("\r\n--b--\r\n");
        }
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx" + HEAP.octets(),
                                "-XX:+ExitOnOutOfMemoryError",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Searcher.class.getName(),
                                directory.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("output").toFile())
                        .start();
        try {
            int exit = process.waitFor();
            assertEquals(0, exit, Files.readString(directory.resolve("output")));
        } finally {
            process.destroyForcibly();
        }
    }

    /** The program with the small heap. */
    static final class Searcher {
        private Searcher() {}

        static void main(String[] arguments) {
            var usual = IndexSettings.of(Path.of(arguments[0], "index"));
            var settings =
                    new IndexSettings(
                            usual.root(),
                            usual.openMax(),
                            usual.idleAfter(),
                            usual.commitEvery(),
                            BUFFER,
                            usual.heap(),
                            usual.evicts());
            var feed = new FileFeed(Path.of(arguments[0], "mail"));
            try (var timer = new ManualTimer();
                    var node = new RenewingNode(settings, feed, DocumentReader.NONE, timer)) {
                for (String text : List.of("the end of csv", "the end of html")) {
                    assertEquals(
                            List.of(1L),
                            node.find(ANNE, new SearchCriteria.Body(text), new ModSeq(1)));
                }
            }
        }
    }

    /** One message, which stays in its file. */
    private record FileFeed(Path file) implements AccountFeed {
        @Override
        public Optional<AddedContents> since(
                AccountId account, ModSeq since, Optional<EntryId> known) {
            return Optional.of(
                    new AddedContents(true, kept(account), new ModSeq(1), Optional.empty()));
        }

        @Override
        public Map<EmailId, MessageMeta> describe(AccountId account, List<EmailId> emails) {
            var reader = new MessageReader();
            for (long at = 0; at < file.toFile().length(); at += 1 << 16) {
                byte[] octets = read(new Span(at, 1 << 16));
                reader.accept(octets, 0, octets.length);
            }
            return Map.of(new EmailId(1), MemoryFeed.meta(reader.finish()));
        }

        @Override
        public List<Octets> read(AccountId account, List<ContentRange> ranges) {
            return ranges.stream().map(it -> Octets.wrap(read(it.span()))).toList();
        }

        private byte[] read(Span span) {
            try (var in = Files.newInputStream(file)) {
                in.skipNBytes(span.offset());
                return in.readNBytes((int) span.length());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Set<AccountId> existing(Set<AccountId> accounts) {
            return accounts;
        }

        @Override
        public Map<AccountId, ModSeq> losses(List<AccountId> accounts) {
            return Map.of(ANNE, ModSeq.ZERO);
        }

        @Override
        public Roaring64NavigableMap kept(AccountId account) {
            return Roaring64NavigableMap.bitmapOf(1);
        }

        @Override
        public Roaring64NavigableMap keptLarger(AccountId account, long octets) {
            return kept(account);
        }
    }
}
