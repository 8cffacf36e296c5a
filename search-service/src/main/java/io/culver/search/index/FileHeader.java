package io.culver.search.index;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.lucene.store.FSDirectory;

/**
 * The beginning of an encrypted file: its format, the id of its key, and a random salt, which is
 * the first counter block of AES-CTR. NIST SP 800-38A §B.2
 *
 * <p>It needs no checksum: after any damage, Lucene's own checksums fail.
 */
record FileHeader(long keyId, long saltHigh, long saltLow) {
    static final int OCTETS = 4 * Long.BYTES;

    /** "CulverE1". Each plain file of Lucene begins with another number. */
    private static final long FORMAT = 0x4375_6C76_6572_4531L;

    /** The highest bit of the lower half is 0, so that counting never reaches the upper half. */
    static FileHeader of(IndexKey key, RandomGenerator random) {
        return new FileHeader(key.id(), random.nextLong(), random.nextLong() >>> 1);
    }

    /** Absent if the file is plain. */
    static Optional<FileHeader> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return parse(in.readNBytes(OCTETS));
        }
    }

    /** For each file of a directory that is not empty. Files may be deleted meanwhile. */
    static List<Optional<FileHeader>> ofFiles(Path directory) throws IOException {
        List<Optional<FileHeader>> headers = new ArrayList<>();
        String[] names =
                Files.isDirectory(directory) ? FSDirectory.listAll(directory) : new String[0];
        for (String name : names) {
            try {
                Path file = directory.resolve(name);
                if (hasContent(file)) {
                    headers.add(read(file));
                }
            } catch (NoSuchFileException _) {
                // A merge has deleted it.
            }
        }
        return headers;
    }

    /** False for Lucene's lock, and for a directory that some other program has made. */
    static boolean hasContent(Path file) throws IOException {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
        return found.isRegularFile() && found.size() > 0;
    }

    /** The id of the key of a directory's files; absent if all are plain. */
    static Optional<Long> keyOfFiles(Path directory) throws IOException {
        return ofFiles(directory).stream()
                .flatMap(Optional::stream)
                .map(FileHeader::keyId)
                .findFirst();
    }

    static Optional<FileHeader> parse(byte[] beginning) {
        ByteBuffer in = ByteBuffer.wrap(beginning);
        return beginning.length == OCTETS && in.getLong() == FORMAT
                ? Optional.of(new FileHeader(in.getLong(), in.getLong(), in.getLong()))
                : Optional.empty();
    }

    byte[] toArray() {
        return ByteBuffer.allocate(OCTETS)
                .putLong(FORMAT)
                .putLong(keyId)
                .putLong(saltHigh)
                .putLong(saltLow)
                .array();
    }
}
