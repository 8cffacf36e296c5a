package io.culver.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.file.PrivateFiles.Exposed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {
    @TempDir private Path folder;

    @Test
    void createsForTheOwnerOnly() throws IOException {
        writeAll(folder);
        assertEquals("rwx------", permissions(folder.resolve("a")));
        assertEquals("rwx------", permissions(folder.resolve("a/b")));
        assertEquals("rw-------", permissions(folder.resolve("a/b/text")));
        assertEquals("rw-------", permissions(folder.resolve("a/b/octets")));
    }

    /** A zip file has no POSIX permissions. */
    @Test
    void worksWithoutPermissions() throws IOException {
        try (FileSystem zip =
                FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
            assertFalse(zip.supportedFileAttributeViews().contains("posix"));
            Path root = zip.getPath("/");
            writeAll(root);
            assertEquals(new Exposed(List.of(), List.of()), PrivateFiles.close(List.of(root)));
        }
    }

    private static void writeAll(Path root) throws IOException {
        Path inner = PrivateFiles.createDirectories(root.resolve("a/b"));
        PrivateFiles.write(inner.resolve("text"), "first");
        PrivateFiles.write(inner.resolve("text"), "second");
        assertEquals("second", Files.readString(inner.resolve("text")));
        try (FileChannel file = PrivateFiles.open(inner.resolve("octets"))) {
            file.write(ByteBuffer.wrap("third".getBytes(StandardCharsets.US_ASCII)));
        }
        assertEquals("third", Files.readString(inner.resolve("octets")));
        try (Stream<Path> files = Files.list(inner)) {
            assertEquals(2, files.count());
        }
    }

    @Test
    void closesWhatOthersCanAccess() throws IOException {
        Path open = Files.createDirectory(folder.resolve("open"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxr-x--x"));
        Path readOnly = Files.createFile(folder.resolve("read-only"));
        Files.setPosixFilePermissions(readOnly, PosixFilePermissions.fromString("r--r--r--"));
        Path ours = PrivateFiles.createDirectories(folder.resolve("ours"));
        List<Path> all = List.of(open, readOnly, ours, folder.resolve("missing"));

        assertEquals(new Exposed(List.of(open, readOnly), List.of()), PrivateFiles.close(all));
        assertEquals("rwx------", permissions(open));
        assertEquals("r--------", permissions(readOnly));
        assertEquals(new Exposed(List.of(), List.of()), PrivateFiles.close(all));
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
