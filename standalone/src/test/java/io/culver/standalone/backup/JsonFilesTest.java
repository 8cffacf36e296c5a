package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonFilesTest {
    private static final String STORED =
            """
            {
              "account" : "00000000-0000-0000-0000-000000000001",
              "login" : "zoë@example.org",
              "aliases" : [ "a/b@example.org", "c@example.org" ],
              "hash" : "",
              "disabled" : false,
              "milliseconds" : 1790000000000
            }
            """;

    @TempDir private Path directory;

    private StoredDeletion read(String text) throws IOException {
        return JsonFiles.read(
                Files.writeString(directory.resolve("a.json"), text), StoredDeletion.class);
    }

    @Test
    void keepsTheOrderAndLayoutOfStoredFiles() throws IOException {
        Path copy = directory.resolve("b.json");
        JsonFiles.write(copy, read(STORED));
        assertEquals(STORED, Files.readString(copy));
    }

    /** A restore must not skip a field that it does not know, or guess one that is missing. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "hash" : "",        | "hash" : "", "later" : 1,
                    "hash" : "",        | "hash" : null,
                    "disabled" : false, | ''
                    }                   | ''
                    """)
    void refusesADamagedFile(String part, String replacement) {
        var refusal =
                assertThrows(BackupException.class, () -> read(STORED.replace(part, replacement)));
        assertTrue(String.valueOf(refusal.getMessage()).contains("a.json is damaged: "));
    }
}
