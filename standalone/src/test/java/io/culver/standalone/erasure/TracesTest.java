package io.culver.standalone.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.storage.embedded.Recovery;
import io.culver.storage.embedded.RowKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Markers are found where a plain search of the files misses them. */
class TracesTest {
    private static final String WORD = "plumplumplumplumplum";

    @TempDir private Path data;

    private static byte[] octets(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Database open() {
        return new Recovery(data.resolve("store")).open(EmbeddedConfig.in(data.resolve("store")));
    }

    private List<String> kindsOfFiles() throws IOException {
        return new Traces()
                .words(WORD).inFiles(data).places().values().stream()
                        .flatMap(Set::stream)
                        .map(it -> it.replaceAll(".*[./]|-.*", ""))
                        .distinct()
                        .toList();
    }

    @ParameterizedTest
    @CsvSource({"META, sst", "OBJECT, blob", "CHUNK, blob"})
    void findsDeadValues(ColumnFamily family, String kind) throws IOException {
        try (Database database = open()) {
            // The word crosses the end of the log's first block.
            database.write(it -> it.put(family, octets("key"), octets("x".repeat(32_730) + WORD)));
            assertEquals(List.of("log"), kindsOfFiles());
        }
        assertEquals(List.of(), new Traces().words(WORD).inRows(data).missing());
        try (Database database = open()) {
            database.write(it -> it.delete(family, octets("key")));
        }
        assertEquals(List.of(WORD), new Traces().words(WORD).inRows(data).missing());
        assertEquals(List.of(kind), kindsOfFiles());
    }

    @Test
    void findsADeletedKeyThatSharesItsBeginning() throws IOException {
        try (Database database = open()) {
            for (String key : List.of("plum", WORD, "quince")) {
                database.write(it -> it.delete(ColumnFamily.DIRECTORY, octets(key)));
            }
        }
        assertEquals(List.of("sst"), kindsOfFiles());
    }

    @Test
    void findsTermsOfDeletedDocuments() throws IOException {
        var config = new IndexWriterConfig().setMergePolicy(NoMergePolicy.INSTANCE);
        try (var files = FSDirectory.open(data.resolve("a"));
                var writer = new IndexWriter(files, config)) {
            for (String term : List.of("plum", WORD, "quince")) {
                writer.addDocument(List.of(new StringField("word", term, Field.Store.NO)));
            }
            writer.commit();
            writer.deleteDocuments(new Term("word", WORD));
        }
        assertTrue(kindsOfFiles().contains("index a"));
    }

    @ParameterizedTest
    @ValueSource(ints = {48, 49, 50})
    void findsBase64InAFrameAmongOtherOctets(int before) {
        var stored = new ByteArrayOutputStream();
        stored.writeBytes(octets("head"));
        stored.writeBytes(
                Zstd.compress(Base64.getMimeEncoder().encode(octets("x".repeat(before) + WORD))));
        stored.writeBytes(octets("and what follows"));
        Traces traces = new Traces().words(WORD, "quince");
        traces.in("here", stored.toByteArray());
        assertEquals(Map.of(WORD, Set.of("here")), traces.places());
    }

    @Test
    void findsIdsInNamesAndAsOctets() throws IOException {
        UUID id = UUID.randomUUID();
        Files.createDirectory(data.resolve(id.toString()));
        Files.write(data.resolve("row"), RowKeys.of(id, 1));
        assertEquals(
                Map.of(id.toString(), Set.of("file " + id, "file row")),
                new Traces().id(id).inFiles(data).places());
    }
}
