package io.culver.standalone.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificatesCommandTest {
    @TempDir private Path folder;

    @Test
    void renewsAllButTheAuthority() throws IOException {
        Path directory = folder.resolve("new");
        List<String> printed = Commands.run(0, "certificates", directory.toString());
        assertTrue(printed.contains(directory.resolve("mailbox").toString()), printed::toString);
        String authority = Files.readString(directory.resolve("authority.pem"));
        String certificate = Files.readString(directory.resolve("mailbox/certificate.pem"));
        assertEquals(authority, Files.readString(directory.resolve("mailbox/authority.pem")));

        Commands.run(0, "certificates", directory.toString());

        assertEquals(authority, Files.readString(directory.resolve("authority.pem")));
        assertNotEquals(
                certificate, Files.readString(directory.resolve("mailbox/certificate.pem")));
    }

    @Test
    void keepsKeysPrivate() throws IOException {
        Commands.run(0, "certificates", folder.toString(), "--node=a", "--node=b.example");
        try (Stream<Path> files = Files.walk(folder)) {
            List<Path> keys =
                    files.filter(file -> file.toString().endsWith("key.pem")).sorted().toList();
            assertEquals(11, keys.size(), keys::toString); // of the authority, and 2 × 5 roles
            for (Path key : keys) {
                assertEquals(
                        "rw-------",
                        PosixFilePermissions.toString(Files.getPosixFilePermissions(key)));
            }
        }
    }

    @Test
    void refusesNodesThatAreNoNames() {
        Commands.refuses("is invalid", "certificates", folder.toString(), "--node=../elsewhere");
    }
}
