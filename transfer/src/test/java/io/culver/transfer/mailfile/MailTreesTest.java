package io.culver.transfer.mailfile;

import static io.culver.transfer.mailfile.FileSet.mail;
import static io.culver.transfer.mailfile.FileSet.mbox;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.culver.file.FileOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mail directories of several programs, and the folders that are found in them. */
class MailTreesTest {
    @TempDir private Path folder;

    @Test
    void readsAThunderbirdProfile() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("Archives", "")
                                .with("Archives.msf", "// <!-- <mdb:mork:z v=\"1.4\"/> -->")
                                .with("Archives.sbd/2019", mbox("old"))
                                .with("Inbox", mbox("in", "in too"))
                                .with("Inbox.msf", "")
                                .with("Sent", mbox("out"))
                                .with("popstate.dat", "# POP3 State File\n")
                                .with("photo.jpg", new byte[] {(byte) 0xFF, (byte) 0xD8, 0, 1}));
        assertEquals(List.of("", "Archives", "Archives/2019", "Sent"), found.folderNames());
        assertEquals(
                List.of("Archives/2019: old", ": in", ": in too", "Sent: out"), found.places());
        assertEquals(List.of(), found.damaged);
        assertEquals(List.of(folder + "/photo.jpg: is not mail"), found.skipped);
        assertEquals(
                "Thunderbird profile: 4 folders, 0.0 MiB",
                MailSource.of(folder, Clock.systemUTC()).describe());
    }

    @Test
    void reportsOnceThatTheFlagsOfACyrusSpoolAreNotImported() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("1.", mail("one"))
                                .with("cyrus.index", new byte[128])
                                .with("Sent/7.", mail("two"))
                                .with("Sent/cyrus.index", new byte[128]));
        assertEquals(List.of(": one", "Sent: two"), found.places());
        assertEquals(List.of(), found.damaged);
        assertLinesMatch(
                List.of("the flags of this Cyrus spool: .* as read; .* --from imaps://HOST"),
                found.skipped);
    }

    /** Root can read all files, so it reads as the folder's owner. */
    @Test
    void reportsAFileWithoutReadPermission() throws IOException {
        var _ = new FileSet().with("1.eml", mail("one")).with("2.eml", mail("two")).in(folder);
        Path closed = folder.resolve("2.eml");
        Files.setPosixFilePermissions(closed, Set.of());
        if (FileOwner.isProcessOfRoot()) {
            var _ = Collected.from(folder); // loads classes that the owner may not read
            Files.setAttribute(folder, "unix:uid", 12_345);
        }

        Collected found = FileOwner.read(folder, () -> Collected.from(folder));
        assertEquals(List.of(": one"), found.places());
        assertEquals(List.of(closed + ": no permission"), found.damaged);
    }

    @Test
    void readsAppleMail() throws IOException {
        String properties =
                "<plist><dict><key>date-received</key><integer>1599472800</integer>"
                        + "<key>flags</key><integer>8590195857</integer></dict></plist>";
        String message = mail("x");
        String emlx = message.length() + "       \n" + message + properties;
        String uuid = "/0F2A1B3C-0000-4000-8000-123456789ABC/Data/1/Messages/";
        Collected found =
                read(
                        new FileSet()
                                .with("Family.mbox/mbox", mbox("exported"))
                                .with("Family.mbox/table_of_contents", new byte[] {0, 1})
                                .with("Work.mbox" + uuid + "1234.emlx", emlx)
                                .with("Work.mbox" + uuid + "1235.emlx", "99999\nA: 1\n"));
        assertEquals(List.of("Family: exported", "Work: x"), found.places());
        assertEquals("[\\Flagged, \\Seen]", found.flags().getLast());
        assertEquals("2020-09-07T10:00Z", found.dates().getLast());
        assertEquals(
                List.of(folder + "/Work.mbox" + uuid + "1235.emlx: message is cut off"),
                found.damaged);
    }

    @Test
    void readsMhFolders() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("inbox/10", mail("ten"))
                                .with("inbox/9", mail("nine"))
                                .with("inbox/.mh_sequences", "cur: 9\nunseen: 8-9\nflagged: 10\n")
                                .with("lists/imap/1", mail("one")));
        assertEquals(List.of(": nine", ": ten", "lists/imap: one"), found.places());
        assertEquals(List.of("[]", "[\\Flagged, \\Seen]", "[\\Seen]"), found.flags());
    }

    @Test
    void readsFlagsOfClawsMail() throws IOException {
        byte[] marks = {2, 0, 0, 0, 1, 0, 0, 0, 2, 0, 0, 0, 2, 0, 0, 0, 20, 0, 0, 0};
        Collected found =
                read(
                        new FileSet()
                                .with("1", mail("unread"))
                                .with("2", mail("read"))
                                .with(",3", mail("deleted"))
                                .with(".mh_sequences", "")
                                .with(".claws_mark", marks));
        assertEquals(List.of("[]", "[\\Answered, \\Flagged, \\Seen]"), found.flags());
    }

    @Test
    void readsWhatConvertersMakeOfOutlooksFolders() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("Outlook/Posteingang/mbox", mbox("in"))
                                .with("Outlook/Projects/2019/2019.mbox", mbox("old"))
                                .with("Outlook/Projects/Projects.mbox", mbox("plan"))
                                .with("Outlook/Sent Items/mbox", mbox("out")));
        assertEquals(
                List.of(": in", "Projects/2019: old", "Projects: plan", "Sent Items: out"),
                found.places());
    }

    @Test
    void keepsAFolderBelowOneOfTheSameName() throws IOException {
        Collected found =
                read(new FileSet().with("Work.mbox", mbox("a")).with("Work/Work.mbox", mbox("b")));
        assertEquals(List.of("Work", "Work/Work"), found.folderNames());
    }

    @Test
    void decodesNamesOfMboxFilesAsServersWriteThem() throws IOException {
        Collected found =
                read(new FileSet().with("Entw&APw-rfe", mbox("a")).with("R&D-Team", mbox("b")));
        assertEquals(List.of("Entwürfe", "R&D-Team"), found.folderNames());
    }

    @Test
    void readsFlagsInTheHeaderOfAnEmlFile() throws IOException {
        Collected found = read(new FileSet().with("1.eml", "X-Mozilla-Status: 0005\n" + mail("x")));
        assertEquals(List.of("[\\Flagged, \\Seen]"), found.flags());
    }

    @Test
    void readsSingleMessageFiles() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("Work/2.EML", "\uFEFF" + mail("marked"))
                                .with("0.eml", "")
                                .with("1.eml", mail("first"))
                                .with("readme.txt", "Note: this is no mail\n"));
        assertEquals(List.of(": first", "Work: marked"), found.places());
        assertEquals("From", found.texts().getLast().substring(0, 4));
        assertEquals(List.of(folder + "/0.eml: message is empty"), found.damaged);
        assertEquals(List.of(folder + "/readme.txt: is not mail"), found.skipped);
    }

    @Test
    void reportsADirectoryWithoutMail() throws IOException {
        Collected found = read(new FileSet().with("photo.jpg", new byte[] {(byte) 0xFF, 0}));
        assertEquals(List.of(folder + ": contains no mail"), found.damaged);
    }

    private Collected read(FileSet files) throws IOException {
        return Collected.from(files.in(folder));
    }
}
