package io.culver.node.feature.spam;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DataSize;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program as the spam filter. */
@Tag("slow")
class LearningCommandTest {
    /** More than a pipe holds. */
    private static final byte[] MESSAGE =
            "Text\r\n".repeat(100_000).getBytes(StandardCharsets.US_ASCII);

    @TempDir private Path folder;

    private Duration timeout = Duration.ofMinutes(1);

    private SpamFilter.Outcome learn(String script) throws IOException {
        return learn(script, new ByteArrayInputStream(MESSAGE));
    }

    private SpamFilter.Outcome learn(String script, InputStream message) throws IOException {
        Path program =
                Files.writeString(
                        folder.resolve("learn"),
                        "#!/bin/sh\ncd '" + folder + "'\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        try (var command = new LearningCommand(program, timeout)) {
            return command.learn(Verdict.HAM, "a-M1", new DataSize(MESSAGE.length), message);
        }
    }

    @Test
    void getsVerdictIdAndMessage() throws IOException {
        assertEquals(SpamFilter.Outcome.LEARNED, learn("tee \"$1 $2\"; cat \"$1 $2\" >&2"));

        assertArrayEquals(MESSAGE, Files.readAllBytes(folder.resolve("ham a-M1")));
    }

    @Test
    void theExitCodeDecidesThoughTheInputIsNotRead() throws IOException {
        assertEquals(SpamFilter.Outcome.LEARNED, learn("exit 0"));
        assertEquals(SpamFilter.Outcome.REFUSED, learn("exit 65"));
        String text =
                assertThrows(IOException.class, () -> learn("echo no database >&2; exit 1"))
                        .toString();
        assertTrue(text.contains("ends with 1"), text);
    }

    @Test
    void aProgramThatHangsIsKilledWithItsChildren() throws IOException {
        timeout = Duration.ofSeconds(1);

        assertThrows(
                IOException.class, () -> learn("sleep 600 & echo $! > new; mv new child; wait"));

        if (Files.exists(folder.resolve("child"))) { // on a slow machine, it may not have begun
            long child = Long.parseLong(Files.readString(folder.resolve("child")).strip());
            eventually(() -> ProcessHandle.of(child).flatMap(it -> it.info().command()).isEmpty());
        }
    }

    @Test
    void aPartOfAMessageIsNotLearned() throws IOException {
        InputStream broken = InputStream.nullInputStream();
        broken.close();

        assertThrows(
                IOException.class,
                () ->
                        learn(
                                "cat > part; touch learned",
                                new SequenceInputStream(
                                        new ByteArrayInputStream(MESSAGE), broken)));

        assertFalse(Files.exists(folder.resolve("learned")));
    }
}
