package io.culver.transfer.mailfile;

import static io.culver.transfer.mailfile.FileSet.mail;
import static io.culver.transfer.mailfile.FileSet.mbox;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What lies among mail and is none, and mail that does not look like it. */
class TriageTest {
    private static final String DELIVERED = "1600000000.M1P1.host:2,S";
    private static final String APPLE_DOUBLE = "\0\5\26\7\0\2\0\0Mac OS X";
    private static final String OLE = "\u00D0\u00CF\21\u00E0\u00A1\u00B1\32\u00E1\0\0";

    @TempDir private Path folder;

    static Stream<Arguments> unreadableMail() {
        String second = "cur/1600000001.M2P1.host:2,S";
        return Stream.of(
                arguments(second, "CRYPTED\3\7\2\0\0", "mail_crypt"),
                arguments(second, "-----BEGIN PGP MESSAGE-----\n\nhQEM\n", "is encrypted"),
                arguments(second, "\0".repeat(300), "has no header"),
                arguments("new/a", "\3\u00F4\0\21\u00A0:\1\2", "has no header"),
                arguments("Bills/1.eml", "<html>Please log in</html>\n", "has no header"),
                arguments("Bills/1.eml", OLE, "msgconvert"),
                arguments("Hello.msg", OLE, "msgconvert"),
                arguments("archive.pst", "!BDN\0\0", "readpst"),
                arguments("cache.dat", "!BDN\0\0", "readpst"),
                arguments("old.ost", "\1\2\3", "readpst"),
                arguments("Inbox.dbx", "\u00CF\u00AD\22\u00FE\0", "undbx"),
                arguments("dbox-Mails/u.1", "2 M1e C5f5e1000\n\1\2N ", "dbox"),
                arguments("mail.bin", "7z\u00BC\u00AF'\34\0", "7z archive"),
                arguments("mail.rar", "Rar!\32\7\1\0", "rar archive"),
                arguments("mail.zip", "PK\3\4\0\0", "import it by itself"),
                arguments("mail.tar.gpg", "\u0085\1\14\3", "is encrypted"),
                arguments("RMAIL", "BABYL OPTIONS:\n", "own format"),
                arguments("Outlook.olm", "PK\3\4\0\0", "own format"),
                arguments("Bills/.1.eml.icloud", "bplist00", "download it first"));
    }

    @ParameterizedTest
    @MethodSource("unreadableMail")
    void leavesOutMailThatItCannotReadAndSaysWhatHelps(String path, String content, String advice)
            throws IOException {
        Collected found = read(inbox().with(path, content.getBytes(ISO_8859_1)));
        assertEquals(List.of(": good"), found.places());
        assertEquals(1, found.damaged.size(), found.damaged.toString());
        assertTrue(found.damaged.getFirst().startsWith(folder + "/" + path + ": "));
        assertTrue(found.damaged.getFirst().contains(advice), found.damaged.getFirst());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "__MACOSX/Bills/._1.eml",
                "__MACOSX/Other/cur/._1",
                "cur/._" + DELIVERED,
                "cur/.DS_Store",
                "cur/Thumbs.db",
                "new/desktop.ini",
                "cur/" + DELIVERED + ":Zone.Identifier",
                "cur/@eaDir/" + DELIVERED + "@SynoEAStream",
                "Bills/._Old.mbox",
                "Bills/_1.eml",
                ".AppleDouble/1.eml",
                "Inbox.mozmsgs/1.eml"
            })
    void ignoresWhatSystemsLeaveAmongMail(String path) throws IOException {
        Collected found = read(inbox().with(path, APPLE_DOUBLE.getBytes(ISO_8859_1)));
        assertEquals(List.of(""), found.folderNames());
        assertEquals(List.of(": good"), found.places());
        assertEquals(List.of(), found.damaged);
        assertEquals(List.of(), found.skipped);
    }

    @Test
    void namesCopiesAndUnfinishedMailOnce() throws IOException {
        Collected found =
                read(
                        inbox().with("#recycle/1.eml", mail("deleted"))
                                .with("#recycle/2.eml", mail("deleted"))
                                .with(".snapshot/daily/cur/" + DELIVERED, mail("copy"))
                                .with("cur/.nfs0001", mail("deleted"))
                                .with("offer.docx", "PK\3\4\0\0")
                                .with("tmp/" + DELIVERED, mail("unfinished")));
        assertEquals(List.of(": good"), found.places());
        assertEquals(List.of(), found.damaged);
        assertEquals(
                List.of("#recycle", ".snapshot", "cur/.nfs0001", "offer.docx", "tmp/" + DELIVERED),
                found.skipped.stream()
                        .map(it -> it.substring(folder.toString().length() + 1, it.indexOf(": ")))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"dovecot", "subscriptions", "node.js", "Maildir tips", "new/acme", "lock"})
    void takesAnMboxFileWhateverItsName(String name) throws IOException {
        assertEquals(
                List.of(name + ": a", name + ": b"),
                read(new FileSet().with(name, mbox("a", "b"))).places());
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "git", "_Archive", "Trashes"})
    void takesAFolderOfAMaildirWhateverItsName(String name) throws IOException {
        Collected found = read(inbox().with("." + name + "/cur/" + DELIVERED, mail("x")));
        assertEquals(List.of(name + ": x", ": good"), found.places());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsWhatEditorsOfWindowsSave(String charset) throws IOException {
        Charset saved = Charset.forName(charset);
        Collected found =
                read(
                        new FileSet()
                                .with("1.eml", ("\uFEFF" + mail("one")).getBytes(saved))
                                .with("Old", ("\uFEFF" + mbox("a", "b")).getBytes(saved)));
        assertEquals(List.of(": one", "Old: a", "Old: b"), found.places());
        assertEquals(mail("one").replace("\n", "\r\n"), found.texts().getFirst());
        assertEquals(List.of(), found.damaged);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n\n",
                "From ann@example.org Mon Sep  7 10:00:00 2020\n",
                "\r\nFrom - Sat Feb 10 19:56:21 2024\r\n",
                ">From ann@example.org Mon Sep  7 10:00:00 2020\n"
            })
    void removesWhatIsBeforeTheHeaderOfASingleMessage(String before) throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("Bills/1.eml", before + mail("x"))
                                .with("Bills/2.eml", before + mail("x"))
                                .with("Mh/.mh_sequences", "")
                                .with("Mh/1", before + mail("x"))
                                .with("cur/" + DELIVERED, before + mail("x")));
        assertEquals(List.of("Bills: x", "Bills: x", "Mh: x", ": x"), found.places());
        assertEquals(
                List.of(mail("x").replace("\n", "\r\n")),
                found.texts().stream().distinct().toList());
        assertEquals(List.of("[]", "[]", "[\\Seen]", "[\\Seen]"), found.flags());
    }

    @Test
    void findsAnMboxFileWhoseFirstLineIsMissing() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("Cut", "the end of a text.\n\n" + mbox("a"))
                                .with("Headless", mail("b") + "\n" + mbox("c"))
                                .with("Zeros", "\0".repeat(10_000) + mbox("d")));
        assertEquals(List.of("Cut: a", "Headless: b", "Headless: c", "Zeros: d"), found.places());
        assertEquals(
                List.of(folder + "/Cut at octet 0: text before the first message"), found.damaged);
    }

    @Test
    void reportsALinkToNothing() throws IOException {
        inbox().in(folder);
        Files.createSymbolicLink(folder.resolve("Archive.mbox"), Path.of("missing"));
        Files.createSymbolicLink(folder.resolve("lock"), Path.of("127.0.0.1:+1"));
        assertEquals(
                List.of(folder + "/Archive.mbox: is a link to a file that does not exist"),
                Collected.from(folder).damaged);
    }

    @Test
    void endsAtAFailureOfTheVisitorWhichIsNotTheFiles() throws IOException {
        MailSource source = MailSource.of(inbox().in(folder), Clock.systemUTC());
        var failure = new IllegalStateException("the service is away");
        var visitor =
                new Collected(() -> {
                    throw failure;
                });
        assertEquals(
                failure, assertThrows(IllegalStateException.class, () -> source.read(visitor)));
    }

    private static FileSet inbox() {
        return new FileSet().with("cur/" + DELIVERED, mail("good"));
    }

    private Collected read(FileSet files) throws IOException {
        return Collected.from(files.in(folder));
    }
}
