package io.culver.standalone.erasure;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.ColumnDefinition;
import com.datastax.oss.driver.api.core.cql.Row;
import com.github.luben.zstd.ZstdInputStream;
import io.culver.mailbox.search.IndexCopies;
import io.culver.model.AccountId;
import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.cassandra.CassandraNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexOutput;

/**
 * Finds markers wherever Culver stores something, and names the places. Add the markers first, then
 * search: {@code new Traces().words("plum").id(account).inFiles(data).places()}.
 *
 * <p>It decompresses, but cannot decrypt. To show that encrypted data are gone, make their key a
 * marker with {@link #octets}.
 */
public final class Traces {
    private static final String ZSTD_MAGIC = text(HexFormat.of().parseHex("28b52ffd"));

    /** Frames within frames: the chunk of an index copy has the frames of the index. */
    private static final int DEPTH = 3;

    /** The forms of each marker, in lower case, with one character for each octet. */
    private final Map<String, List<String>> markers = new TreeMap<>();

    private final SortedMap<String, SortedSet<String>> places = new TreeMap<>();

    /** Adds words, which are found in any case of ASCII. Long ones are also found in Base64. */
    public Traces words(String... words) {
        return words(List.of(words));
    }

    /** As {@link #words(String...)}. */
    public Traces words(Collection<String> words) {
        for (String word : words) {
            byte[] octets = word.getBytes(StandardCharsets.UTF_8);
            List<String> forms = new ArrayList<>(inBase64(octets));
            forms.add(text(octets));
            add(word, forms);
        }
        return this;
    }

    /** Adds an id, which is found as text with and without hyphens, and as 16 octets. */
    public Traces id(UUID id) {
        ByteBuffer octets = ByteBuffer.allocate(2 * Long.BYTES);
        octets.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        String name = id.toString();
        add(name, List.of(name, name.replace("-", ""), text(octets.array())));
        return this;
    }

    /** Adds octets, such as a key or a hash. */
    public Traces octets(String name, byte[] octets) {
        add(name, List.of(text(octets)));
        return this;
    }

    private void add(String name, List<String> forms) {
        markers.put(name, forms.stream().map(Traces::lower).toList());
    }

    /** The whole groups of three octets, for each place in a group at which a word can begin. */
    private static List<String> inBase64(byte[] word) {
        List<String> forms = new ArrayList<>();
        for (int from = 0; from < 3 && word.length - from >= 9; from++) {
            byte[] groups = Arrays.copyOfRange(word, from, word.length - (word.length - from) % 3);
            forms.add(Base64.getEncoder().encodeToString(groups));
        }
        return forms;
    }

    /** The places of each marker that was found. Each begins with its kind, such as "row". */
    public SortedMap<String, SortedSet<String>> places() {
        return Collections.unmodifiableSortedMap(places);
    }

    /** The markers that were found nowhere. */
    public List<String> missing() {
        return markers.keySet().stream().filter(it -> !places.containsKey(it)).toList();
    }

    /**
     * Searches the live rows of the embedded store in a data directory. Places are {@code row
     * FAMILY KEY}. The store must be closed, or idle.
     */
    public Traces inRows(Path data) throws IOException {
        RocksFiles.readRows(
                data.resolve("store/rocksdb"), (row, octets) -> in("row " + row, octets));
        return this;
    }

    /**
     * Searches the names and contents of all files below a directory, also the dead rows in
     * RocksDB's files and the deleted documents of indexes. Places are {@code file PATH}, {@code
     * index PATH}, and {@code table PATH} for Cassandra's SSTables. Nothing may write there
     * meanwhile.
     */
    public Traces inFiles(Path directory) throws IOException {
        List<Path> paths;
        try (Stream<Path> all = Files.walk(directory)) {
            paths = all.toList();
        }
        for (Path path : paths) {
            String name = directory.relativize(path).toString();
            in("file " + name, name.getBytes(StandardCharsets.UTF_8));
            if (Files.isRegularFile(path)) {
                in("file " + name, Files.readAllBytes(path));
                RocksFiles.decode(path, octets -> in("file " + name, octets));
                SsTables.decompress(path, octets -> in("table " + name, octets));
            } else if (Files.isDirectory(path)) {
                try (Directory files = FSDirectory.open(path)) {
                    IndexContents.read(files, octets -> in("index " + name, octets));
                }
            }
        }
        return this;
    }

    /** Searches the installed copy of an index, also its files in a bucket. The place is "copy". */
    public Traces inCopy(IndexCopies copies, AccountId account) throws IOException {
        try (Directory files = new ByteBuffersDirectory()) {
            for (IndexFile file :
                    copies.find(account).copy().map(IndexCopy::files).orElse(List.of())) {
                var octets = new ByteArrayOutputStream();
                copies.read(
                        account, file.blob(), file.size(), it -> octets.writeBytes(it.toArray()));
                in("copy", octets.toByteArray());
                try (IndexOutput out = files.createOutput(file.name(), IOContext.DEFAULT)) {
                    out.writeBytes(octets.toByteArray(), octets.size());
                }
            }
            IndexContents.read(files, octets -> in("copy", octets));
        }
        return this;
    }

    /** Searches the names and contents of all objects. Places are {@code object NAME}. */
    public Traces inBucket(FakeS3 bucket) {
        for (var object : bucket.objects().contents().entrySet()) {
            String place = "object " + object.getKey();
            in(place, object.getKey().getBytes(StandardCharsets.UTF_8));
            in(place, object.getValue().toArray());
        }
        return this;
    }

    /** Searches all rows of all tables. Places are {@code row TABLE FIRST-COLUMN}. */
    public Traces inKeyspace(CassandraNode node, String keyspace) {
        var config =
                DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofMinutes(1))
                        .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                        .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                        .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0);
        try (CqlSession session =
                CqlSession.builder()
                        .addContactPoint(node.contactPoint())
                        .withLocalDatacenter(node.datacenter())
                        .withConfigLoader(config.build())
                        .build()) {
            String query = "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ?";
            List<Row> tables = session.execute(query, keyspace).all();
            assertFalse(tables.isEmpty(), "no such keyspace: " + keyspace);
            for (Row table : tables) {
                String name = String.valueOf(table.getString(0));
                session.execute("SELECT * FROM " + keyspace + "." + name)
                        .forEach(it -> inRow(name, it));
            }
        }
        return this;
    }

    private void inRow(String table, Row row) {
        for (ColumnDefinition column : row.getColumnDefinitions()) {
            ByteBuffer value = row.getBytesUnsafe(column.getName());
            if (value != null) {
                byte[] octets = new byte[value.remaining()];
                value.duplicate().get(octets);
                in("row " + table + " " + row.getObject(0), octets);
            }
        }
    }

    /** Searches any octets, and the zstd frames among them. */
    public void in(String place, byte[] octets) {
        search(place, octets, DEPTH);
    }

    private void search(String place, byte[] octets, int depth) {
        String text = text(octets);
        String lower = lower(text);
        String joined = lower.replace("\r\n", ""); // the lines of Base64
        List<String> texts =
                joined.length() == lower.length() ? List.of(lower) : List.of(lower, joined);
        for (var marker : markers.entrySet()) {
            if (texts.stream().anyMatch(it -> marker.getValue().stream().anyMatch(it::contains))) {
                places.computeIfAbsent(marker.getKey(), _ -> new TreeSet<>()).add(place);
            }
        }
        for (int at = text.indexOf(ZSTD_MAGIC);
                at >= 0 && depth > 0;
                at = text.indexOf(ZSTD_MAGIC, at + 1)) {
            search(place, frame(octets, at), depth - 1);
        }
    }

    private static byte[] frame(byte[] octets, int at) {
        var plain = new ByteArrayOutputStream();
        try (var in =
                new ZstdInputStream(new ByteArrayInputStream(octets, at, octets.length - at))) {
            in.transferTo(plain);
        } catch (IOException _) {
            // Other data follow the frame, or it is cut off. What was read up to there counts.
        }
        return plain.toByteArray();
    }

    private static String text(byte[] octets) {
        return new String(octets, StandardCharsets.ISO_8859_1);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
