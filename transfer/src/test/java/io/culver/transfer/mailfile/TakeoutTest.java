package io.culver.transfer.mailfile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.SpecialUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mbox files of Google Takeout, whose labels become folders. */
class TakeoutTest {
    @TempDir private Path folder;

    /** Labels, and the resulting folders and flags. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Inbox,Important,Opened          | ['']           | [\\Seen, $Important]",
                "Inbox,Unread                    | ['']           | []",
                "Sent,Starred                    | ['Sent']       | [\\Flagged, \\Seen]",
                "Archived,Opened                 | ['Archive']    | [\\Seen]",
                "Clients/ACME,Category Updates   | ['Clients/ACME'] | [\\Seen]",
                "\"One, two\",Inbox              | ['One, two', ''] | [\\Seen]",
                "IMAP_$Forwarded,Draft           | ['Draft']      | [\\Draft, \\Seen, $Forwarded]",
                "=?UTF-8?Q?Posteingang,Ungelesen,B=C3=BCcher?= | ['', 'Bücher'] | []",
                "=?UTF-8?Q?Bo=C3=AEte_de_r=C3=A9ception,Messages_archiv=C3=A9s?= | [''] | [\\Seen]",
                "=?UTF-8?Q?Kategorie:_\"Soziale_Medien\",Gesendet?= | ['Gesendet'] | [\\Seen]",
            })
    void convertsLabels(String labels, String folders, String flags) throws IOException {
        FoundMessage message = read("All mail.mbox", labels, false).messages.getFirst();
        List<String> in = new ArrayList<>(List.of("'" + message.folder() + "'"));
        message.otherFolders().forEach(each -> in.add("'" + each + "'"));
        assertEquals(folders, in.toString());
        assertEquals(flags, message.flags().toString());
    }

    @Test
    void importsAllMailIntoAMailboxIfRequested() throws IOException {
        Collected found = read("All mail.mbox", "Sent,Work", true);
        assertEquals("", found.messages.getFirst().folder());
        assertEquals(List.of("Sent", "Work"), found.messages.getFirst().otherFolders());
        assertEquals(
                List.of(
                        FoundFolder.of(""),
                        new FoundFolder("Sent", true, Optional.of(SpecialUse.SENT)),
                        FoundFolder.of("Work")),
                found.folders);
    }

    /**
     * Takeout can also export labels separately. Each file then has all messages with its label.
     */
    @Test
    void aFileOfOneLabelBecomesOneFolder() throws IOException {
        FoundMessage message = read("Work.mbox", "Inbox,Work,Unread", false).messages.getFirst();
        assertEquals("", message.folder());
        assertEquals(List.of(), message.otherFolders());
        assertEquals("[]", message.flags().toString());
    }

    private Collected read(String name, String labels, boolean isWholeInRoot) throws IOException {
        Path file = folder.resolve(name);
        Files.writeString(
                file,
                "From 1@xxx Fri May 23 16:35:53 +0000 2025\nX-GM-THRID: 1\nX-Gmail-Labels: "
                        + labels
                        + "\nSubject: one\n\nOne.\n\n");
        return Collected.from(
                MailSource.of(file, isWholeInRoot, Optional.empty(), Clock.systemUTC()));
    }
}
