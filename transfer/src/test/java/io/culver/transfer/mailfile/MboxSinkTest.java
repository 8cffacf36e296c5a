package io.culver.transfer.mailfile;

import static io.culver.transfer.mailfile.FileSet.mbox;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Exports to a directory that contains files of other programs. */
class MboxSinkTest {
    @TempDir private Path folder;

    static Stream<String> existingFiles() {
        return Stream.of("precious", mbox("precious"));
    }

    @ParameterizedTest
    @MethodSource("existingFiles")
    void doesNotChangeFilesOfOtherPrograms(String existing) throws IOException {
        Files.writeString(folder.resolve("INBOX.mbox"), existing);
        try (MboxSink sink = new MboxSink(folder)) {
            assertThrows(FileAlreadyExistsException.class, () -> sink.folder(FoundFolder.of("")));
        }
        assertEquals(existing, Files.readString(folder.resolve("INBOX.mbox")));
    }
}
