package io.culver.search.index;

import io.culver.model.Octets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.lucene.store.FilterIndexOutput;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.NIOFSDirectory;

/** A disk that notes after each step of a conversion what a crash would leave on it. */
public final class CrashedConversions extends NIOFSDirectory {
    /** The files of each distinct result, with the first crash that leaves them. */
    private final Map<Map<String, Octets>, String> results = new LinkedHashMap<>();

    /** The files whose content a power failure can cut off. */
    private final Set<String> unsynced = new HashSet<>();

    private CrashedConversions(Path index) throws IOException {
        super(index);
    }

    /** What a crash has left of an index. */
    public record Remains(String crash, Map<String, Octets> files) {
        public void writeTo(Path index) throws IOException {
            Files.createDirectories(index);
            for (var file : files.entrySet()) {
                Files.write(index.resolve(file.getKey()), file.getValue().toArray());
            }
        }
    }

    /** Converts a plain index that is not open. */
    public static List<Remains> of(Path index, IndexKey key) throws IOException {
        try (var disk = new CrashedConversions(index)) {
            new EncryptedDirectory(disk, key, new SecureRandom()).encryptPlainFiles();
            return disk.results.entrySet().stream()
                    .map(it -> new Remains(it.getValue(), it.getKey()))
                    .toList();
        }
    }

    /** By the headers, as some files of an index have no word of mail. */
    public static boolean hasPlainFiles(Path index) throws IOException {
        return FileHeader.ofFiles(index).contains(Optional.empty());
    }

    private void crashAfter(String step) throws IOException {
        results.putIfAbsent(filesCutAt(Integer.MAX_VALUE), "a kill after " + step);
        for (int length : new int[] {0, FileHeader.OCTETS / 2, FileHeader.OCTETS + 10}) {
            results.putIfAbsent(
                    filesCutAt(length),
                    "a power failure after %s, which leaves %s octets".formatted(step, length));
        }
    }

    private Map<String, Octets> filesCutAt(int length) throws IOException {
        Map<String, Octets> files = new TreeMap<>();
        for (String name : listAll()) {
            byte[] content = Files.readAllBytes(directory.resolve(name));
            int kept = unsynced.contains(name) ? Math.min(length, content.length) : content.length;
            files.put(name, Octets.wrap(Arrays.copyOf(content, kept)));
        }
        return files;
    }

    @Override
    public IndexOutput createOutput(String name, IOContext context) throws IOException {
        IndexOutput file = super.createOutput(name, context);
        unsynced.add(name);
        crashAfter("the creation of " + name);
        return new FilterIndexOutput(name, name, file) {
            @Override
            public void close() throws IOException {
                super.close();
                crashAfter("the writing of " + name);
            }
        };
    }

    @Override
    public void sync(Collection<String> names) throws IOException {
        super.sync(names);
        unsynced.removeAll(names);
        crashAfter("the sync of " + names);
    }

    @Override
    public void rename(String source, String name) throws IOException {
        super.rename(source, name);
        if (unsynced.remove(source)) {
            unsynced.add(name);
        }
        crashAfter("the renaming to " + name);
    }

    @Override
    public void deleteFile(String name) throws IOException {
        super.deleteFile(name);
        crashAfter("the deletion of " + name);
    }
}
