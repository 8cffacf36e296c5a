package io.culver.transfer.mailfile;

import static io.culver.transfer.mailfile.FileSet.mail;
import static io.culver.transfer.mailfile.FileSet.mbox;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that another program changes during an import. */
class ChangingFilesTest {
    /** Far more than is read ahead. */
    private static final int MESSAGES = 10_000;

    @TempDir private Path folder;

    private Path file;

    @BeforeEach
    void writeMbox() throws IOException {
        file = Files.writeString(folder.resolve("Inbox"), mbox("x").repeat(MESSAGES));
    }

    @Test
    void reportsAFileThatShrinksAndTakesNoHalfMessage() throws IOException {
        assertChanged(readWhile(this::cut));
    }

    @Test
    void reportsAFileThatIsRewrittenInPlace() throws IOException {
        assertChanged(readWhile(() -> Files.setLastModifiedTime(file, FileTime.fromMillis(1))));
    }

    @Test
    void readsAFileThatGrowsUpToItsLastMessage() throws IOException {
        Collected found =
                readWhile(() ->
                        Files.writeString(
                                file, mbox("x").substring(0, 70), StandardOpenOption.APPEND));
        assertChanged(found);
        assertEquals(MESSAGES, found.messages.size());
    }

    @Test
    void reportsAFileThatShrinksBeforeItsTurn() throws IOException {
        MailSource source = MailSource.of(file, Clock.systemUTC());
        cut();
        Collected found = Collected.from(source);
        assertEquals(
                List.of(file + ": changed during the import: run the import again"), found.damaged);
    }

    @Test
    void takesNewMessagesOfAMaildirAndReportsThoseThatHaveGone() throws IOException {
        Path maildir =
                new FileSet()
                        .with("cur/", "")
                        .with("new/1600000000.a", mail("a"))
                        .in(folder.resolve("m"));
        MailSource source = MailSource.of(maildir, Clock.systemUTC());
        Files.move(maildir.resolve("new/1600000000.a"), maildir.resolve("cur/1600000000.a:2,S"));
        Collected found = Collected.from(source);
        assertEquals(List.of(": a"), found.places());
        assertTrue(found.damaged.getFirst().contains("moved or deleted"), found.damaged.toString());
    }

    private void cut() throws IOException {
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(open.length() / 2 + 70);
        }
    }

    private Collected readWhile(Collected.Action change) throws IOException {
        var found = new Collected(change);
        MailSource.of(file, Clock.systemUTC()).read(found);
        return found;
    }

    private static void assertChanged(Collected found) {
        assertEquals(1, found.damaged.size());
        assertTrue(found.damaged.getFirst().contains("changed during"), found.damaged.getFirst());
        assertEquals(
                List.of(mail("x").replace("\n", "\r\n")),
                found.texts().stream().distinct().toList());
    }
}
