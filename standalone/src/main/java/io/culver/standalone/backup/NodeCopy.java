package io.culver.standalone.backup;

import io.culver.file.DurableFiles;
import io.culver.model.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import tools.jackson.databind.JsonNode;

/**
 * The copy of one node's snapshots: their directories as the node has them, and the list of their
 * files that {@code sha256sum} wrote there. In {@link SharedStorage} it is only the list.
 */
final class NodeCopy {
    static final String SUMS = "SHA256SUMS";
    private static final Pattern SUM =
            Pattern.compile("(\\p{XDigit}{64}) [ *]\\./((?:\\w[\\w.-]*/){3}\\w[\\w.-]*)");
    private static final Pattern SHARED_SUM =
            Pattern.compile(
                    "(\\p{XDigit}{64})  (\\.\\./\\.\\./files/[\\w-]+/([\\w-]+)/(\\w[\\w.-]*)@[\\w.-]+)");
    static final String DATA = "Data.db";
    private static final String TOC = "TOC.txt";
    private static final int BUFFER_OCTETS = 1 << 20;

    private final Plan plan;
    private final String node;
    private final Path directory;

    /** By the path below {@link #directory}. */
    private final NavigableMap<String, String> sums = new TreeMap<>();

    /** Where the files are instead, if they are shared. */
    private final Map<String, String> shared = new HashMap<>();

    /** Reads the list. */
    NodeCopy(Plan plan, Path backup, String node) throws IOException {
        this.plan = plan;
        this.node = node;
        directory = backup.resolve(node);
        if (Files.notExists(directory.resolve(SUMS))) {
            throw new BackupException(
                    "the backup lacks node %s: there is no %s", node, directory.resolve(SUMS));
        }
        for (String line :
                Files.readAllLines(directory.resolve(SUMS), StandardCharsets.ISO_8859_1)) {
            Matcher sum = SUM.matcher(line);
            if (sum.matches()) {
                sums.put(sum.group(2), sum.group(1));
            } else if (sum.usePattern(SHARED_SUM).matches()) {
                String name =
                        "%s/snapshots/%s/%s".formatted(sum.group(3), plan.tag(), sum.group(4));
                sums.put(name, sum.group(1));
                shared.put(name, sum.group(2));
            } else {
                throw new BackupException("%s is damaged", directory.resolve(SUMS));
            }
        }
    }

    String node() {
        return node;
    }

    Path directory() {
        return directory.toAbsolutePath();
    }

    /** The name that a file had on its node. */
    static String name(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("@.*", "");
    }

    private Path place(String name) {
        return directory.resolve(shared.getOrDefault(name, name));
    }

    /** Fails unless every table has a snapshot with all its files. Reads only the small ones. */
    Manifest.Copy checkPresence() throws IOException {
        for (String table : plan.tables().keySet()) {
            for (JsonNode data : snapshotManifest(table).path("files")) {
                String sstable = plan.snapshot(table) + "/" + data.asString("").replace(DATA, "");
                checkComponents(sstable);
            }
        }
        MessageDigest list = Sha256.create();
        long octets = 0;
        for (var file : sums.entrySet()) {
            list.update((file + "\n").getBytes(StandardCharsets.UTF_8));
            octets += size(file.getKey());
        }
        return new Manifest.Copy(HexFormat.of().formatHex(list.digest()), octets);
    }

    /** The name of a shared file has its size. */
    private long size(String name) throws IOException {
        long size = Files.size(listed(name));
        if (shared.containsKey(name) && !shared.get(name).contains("@" + size + "-")) {
            throw new BackupException(
                    "%s is damaged or incomplete: it has another size than on node %s",
                    place(name), node);
        }
        return size;
    }

    /** An SSTable that Cassandra has streamed to the node has no table of its components. */
    private void checkComponents(String sstable) throws IOException {
        List<String> components = new ArrayList<>(List.of(DATA, "Statistics.db"));
        components.addAll(
                sstable.endsWith("-bti-")
                        ? List.of("Partitions.db", "Rows.db")
                        : List.of("Index.db"));
        components.add(sums.containsKey(sstable + "CRC.db") ? "CRC.db" : "CompressionInfo.db");
        if (sums.containsKey(sstable + TOC)) {
            components.addAll(
                    Files.readAllLines(listed(sstable + TOC), StandardCharsets.ISO_8859_1));
        }
        components.forEach(it -> listed(sstable + it));
    }

    private JsonNode snapshotManifest(String table) throws IOException {
        String snapshot = plan.snapshot(table);
        if (shared.isEmpty() && Files.notExists(directory.resolve(snapshot))) {
            throw new BackupException(
                    "the backup lacks table %s of node %s: there is no %s",
                    table, node, directory.resolve(snapshot));
        }
        return JsonFiles.tree(listed(snapshot + "/manifest.json"));
    }

    private Path listed(String name) {
        Path file = place(name);
        if (Files.notExists(file)) {
            throw new BackupException("the backup lacks %s", file);
        }
        if (!sums.containsKey(name)) {
            throw new BackupException("%s lacks the checksum of %s", directory.resolve(SUMS), name);
        }
        return file;
    }

    /** When the node began its snapshot of a table. */
    Instant taken(String table) throws IOException {
        return Instant.parse(snapshotManifest(table).path("created_at").asString(""));
    }

    /** The paths of all files below the copy's directory. */
    Set<String> files() {
        return sums.keySet();
    }

    /**
     * Reads a file. Fails unless it is as it was on the node, and there as Cassandra wrote it.
     *
     * @return its size
     */
    long checkContent(String name) throws IOException {
        Path file = listed(name);
        MessageDigest sha256 = Sha256.create();
        var crc = new CRC32();
        long size = 0;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] buffer = new byte[BUFFER_OCTETS];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                sha256.update(buffer, 0, count);
                crc.update(buffer, 0, count);
                size += count;
            }
        }
        if (!HexFormat.of().formatHex(sha256.digest()).equalsIgnoreCase(sums.get(name))) {
            throw new BackupException(
                    "%s is damaged or incomplete: it has another checksum than on node %s",
                    file, node);
        }
        String digest = name.replace(DATA, "Digest.crc32");
        if (name.endsWith(DATA)
                && sums.containsKey(digest)
                && !Files.readString(listed(digest), StandardCharsets.ISO_8859_1)
                        .strip()
                        .equals(Long.toString(crc.getValue()))) {
            throw new BackupException(
                    "%s does not match its Digest.crc32: run nodetool verify on node %s",
                    file, node);
        }
        return size;
    }

    /** Waits until all files and their names are on the disk. */
    void sync() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.toList()) {
                DurableFiles.sync(file);
            }
        }
    }

    /** The SSTables of a table, each as its files. */
    Collection<List<Path>> sstables(String table) {
        String snapshot = plan.snapshot(table) + "/";
        return sums.tailMap(snapshot).keySet().stream()
                .takeWhile(it -> it.startsWith(snapshot))
                .filter(it -> it.lastIndexOf('-') > snapshot.length())
                .collect(
                        Collectors.groupingBy(
                                it -> it.substring(0, it.lastIndexOf('-')),
                                TreeMap::new,
                                Collectors.mapping(this::place, Collectors.toList())))
                .values();
    }
}
