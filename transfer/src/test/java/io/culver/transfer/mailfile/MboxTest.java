package io.culver.transfer.mailfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mbox files in the dialects of several programs. RFC 4155 */
class MboxTest {
    @TempDir private Path folder;

    @Test
    void splitsAtFromLines() throws IOException {
        Collected found =
                read(
                        """
                        From a Thu Jan  1 00:00:00 2026
                        A: 1

                        x

                        From b Fri Feb 13 12:30:05 2026
                        B: 2

                        y
                        """);
        assertEquals(List.of("A: 1\r\n\r\nx\r\n", "B: 2\r\n\r\ny\r\n"), found.texts());
        assertEquals(List.of("2026-01-01T00:00Z", "2026-02-13T12:30:05Z"), found.dates());
    }

    @Test
    void removesOneLevelOfQuotes() throws IOException {
        Collected found = read("From a\nA: 1\n\n>From x\n>>From y\n>Fro m z\n");
        assertEquals(List.of("A: 1\r\n\r\nFrom x\r\n>From y\r\n>Fro m z\r\n"), found.texts());
    }

    /** Text lines after an empty line, in a file without quoting. */
    @ParameterizedTest
    @CsvSource({
        "From here on",
        "From my side: nothing",
        "From: nobody",
        "From Monday we are closed until Fri Feb 13 12:30:05 2026 and then open",
        "From 7 Sep 2020 on"
    })
    void doesNotSplitAtOtherLinesThatBeginWithFrom(String line) throws IOException {
        String text = "A: 1\n\nhello\n\n" + line + "\nand so on\n";
        Collected found = read("From a@b Thu Jan  1 00:00:00 2026\n" + text);
        assertEquals(List.of(text.replace("\n", "\r\n")), found.texts());
    }

    @Test
    void doesNotSplitWithinAParagraph() throws IOException {
        Collected found = read("From a\nA: 1\n\nhello\nFrom here on\n");
        assertEquals(List.of("A: 1\r\n\r\nhello\r\nFrom here on\r\n"), found.texts());
    }

    @Test
    void splitsMessagesWithoutAnEmptyLineBetween() throws IOException {
        String from = "From ???@??? Thu Jan 01 00:00:00 2026\n";
        Collected found = read(from + "A: 1\n\nx\n" + from + "B: 2\n\ny\n");
        assertEquals(List.of("A: 1\r\n\r\nx\r\n", "B: 2\r\n\r\ny\r\n"), found.texts());
    }

    /** Each with and without an empty line before it. Some have a date that cannot be read. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "From ann at example.org  Mon Sep  7 10:00:00 2020          | 2020-09-07T10:00Z",
                "From \"Ann Lee\"@example.org Mon Sep  7 10:00:00 2020     | 2020-09-07T10:00Z",
                "From Ann Lee <a@b> Mon Sep 07 10:00 CEST 2020              | 2020-09-07T10:00Z",
                "From\ta@b\tmon sep 7 10:00:00 20                           | 2020-09-07T10:00Z",
                "From a@b Mon Sep  7 10:00:00 MET DST 2020 remote from uucp | 2020-09-07T10:00Z",
                "From  Mon Sep  7 10:00:00 2020                             | 2020-09-07T10:00Z",
                "From a@b Mon Sep 07 2020 10:00:00 GMT+0200 (CEST)          | 2020-09-07T10:00+02:00",
                "From a@b 7 Sep 2020 10:00:00 -0500                         | 2020-09-07T10:00-05:00",
                "From a@b 2020-09-07T10:00:00.5+05:30                       | 2020-09-07T10:00+05:30",
                "From a@b Monday, September 7, 2020 3:00 PM                 | 2020-09-07T15:00Z",
                "From a@b Mi Okt  7 10:00:00 2020                           | none",
                "From - 07.09.2020 10:00:00                                 | none",
                "From -                                                     | none",
                "From                                                       | none"
            })
    void splitsAtFromLinesOfAllSpellings(String line, String date) throws IOException {
        String next = line + "\n" + FileSet.mail("x");
        Collected found = read(FileSet.mbox("x") + next + next);
        String text = FileSet.mail("x").replace("\n", "\r\n");
        assertEquals(List.of(text, text, text), found.texts());
        assertEquals(date, found.dates().getLast());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "From 7 Sep 2020 10:00\nTo: 8 Sep 2020 11:00",
                "From Berlin, 7 Sep 2020 10:00\nwe fly south",
                "From 10:00 to 12:00 in 2020\nRoom: 5",
                "From my inbox\nFrom: Ben\nSubject: lunch",
                "> From a@b Mon Sep  7 10:00:00 2020\nFrom: Ben\nSubject: lunch"
            })
    void doesNotSplitAtTextThatResemblesAMessage(String text) throws IOException {
        assertEquals(1, read(FileSet.mbox("x") + text + "\n").messages.size());
    }

    /** What is between two files that were joined. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n\n\u00EF\u00BB\u00BF",
                "\n\n\0\0\0",
                "\n\nFrom a@b Mon Sep  7 10:00:00 2020\n"
            })
    void splitsFilesThatWereJoined(String between) throws IOException {
        Collected found = read("\n\r\n" + FileSet.mbox("a").strip() + between + FileSet.mbox("b"));
        assertEquals(List.of(": a", ": b"), found.places());
        assertTrue(found.texts().getFirst().stripTrailing().endsWith("Hello."));
        assertEquals(List.of(), found.damaged);
    }

    @Test
    @Tag("slow")
    void keepsAMessageThatIsLargerThanItsBuffer() throws IOException {
        String text = "A: 1\n\n" + ("x".repeat(70) + "\n").repeat(MessageBuffer.IN_MEMORY / 70);
        Collected found = read("From a\n" + text + "\nFrom b\nB: 2\n");
        assertTrue(List.of(text.replace("\n", "\r\n"), "B: 2\r\n").equals(found.texts()));
    }

    @Test
    void keepsCrLf() throws IOException {
        Collected found = read("From a\r\nA: 1\r\n\r\nx\r\n\r\n\r\nFrom b\r\nB: 2\r\n\r\n");
        assertEquals(List.of("A: 1\r\n\r\nx\r\n\r\n", "B: 2\r\n"), found.texts());
    }

    @Test
    void readsCrAsLineEnd() throws IOException {
        Collected found = read("From a\rA: 1\r\rx\r\rFrom b\rB: 2\r\ry\r\r");
        assertEquals(List.of("A: 1\r\n\r\nx\r\n", "B: 2\r\n\r\ny\r\n"), found.texts());
    }

    /** The text contains From lines: quoted in one dialect, unquoted in the other. */
    @Test
    void usesAContentLengthThatEndsAtASeparator() throws IOException {
        String from = "From a@b Thu Jan  1 00:00:00 2026\n";
        String plain = "x\n\n" + from + "B: 2\n\n>From y\n";
        String quoted = "x\n\n>" + from;
        Collected found =
                read(
                        from
                                + ("Content-Length: " + plain.length() + "\n\n" + plain + "\n")
                                + from
                                + ("Content-Length: " + quoted.length() + "\n\n" + quoted + "\n")
                                + from
                                + "Content-Length: 3\n\nmore than three\n\n"
                                + from
                                + "D: 4\n\n");
        assertEquals(4, found.messages.size());
        assertTrue(found.texts().get(0).endsWith(plain.replace("\n", "\r\n")));
        assertTrue(found.texts().get(1).endsWith("\r\n\r\nx\r\n\r\n" + from.replace("\n", "\r\n")));
        assertTrue(found.texts().get(2).endsWith("more than three\r\n"));
    }

    /** Header fields, and the resulting flags. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Status: RO                            | [\\Seen]",
                "Status: O                             | []",
                "Status: RO;X-Status: AF               | [\\Answered, \\Flagged, \\Seen]",
                "X-Status: TD;X-Keywords: Work $Label1 | [\\Deleted, \\Draft, $Label1, Work]",
                "X-Mozilla-Status: 0001                | [\\Seen]",
                "X-Mozilla-Status: 1007                | [\\Answered, \\Flagged, \\Seen,"
                        + " $Forwarded]",
                "X-Mozilla-Status: 0001;X-Mozilla-Status2: 10200000 | [\\Deleted, \\Seen]",
                "X-Evolution: 0000001a-0019            | [\\Answered, \\Flagged, \\Seen]",
                "X-Status: RGT;X-KMail-EncryptionState: N | [\\Flagged, \\Seen]",
                "X-Keywords: to do, =?UTF-8?Q?B=C3=BCro?= | [B&APw-ro, to_do]",
                "X-Label: work;X-Status: Deferred      | [work]",
                "X-Mozilla-Status: 0000;Status: RO     | []",
                "X-Mozilla-Status: 0001;X-Mozilla-Keys: $label1 b&APw-ro  | [\\Seen, $label1,"
                        + " b&APw-ro]",
            })
    void readsFlagsFromTheHeader(String fields, String flags) throws IOException {
        String header = fields.replace(";", "\n") + "\n";
        Collected found = read("From - Thu Jan  1 00:00:00 2026\n" + header + "A: 1\n\n");
        assertEquals(List.of(flags), found.flags());
        assertTrue(found.texts().getFirst().startsWith(fields.replace(";", "\r\n")));
    }

    @Test
    void skipsDeletedMessagesAndFolderData() throws IOException {
        Collected found =
                read(
                        """
                        From - Thu Jan  1 00:00:00 2026
                        X-Mozilla-Status: 0009
                        A: 1

                        From MAILER-DAEMON Thu Jan  1 00:00:00 2026
                        X-IMAP: 1 2
                        Subject: DON'T DELETE THIS MESSAGE -- FOLDER INTERNAL DATA

                        """);
        assertEquals(List.of(), found.texts());
        assertEquals(List.of(), found.damaged);
        assertEquals(2, found.skipped.size());
    }

    /** A From line, a Received field and a Date field, and the resulting date of receipt. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a@b Mon Sep  7 10:00:00 2020   | 7 Sep 2020 08:00:00 +0200 | 2020-09-07T10:00Z",
                "a@b Mon Sep  7 10:00 2020      | 7 Sep 2020 08:00:00 +0200 | 2020-09-07T10:00Z",
                "1@xxx Fri May 23 16:35:53 +0000 2025 | 1 May 2025 08:00:00 +0200 |"
                        + " 2025-05-23T16:35:53Z",
                "a@b Mon, 7 Sep 2020 10:00:00 +0200 | 1 Sep 2020 08:00:00 +0200 |"
                        + " 2020-09-07T10:00+02:00",
                "MAILER-DAEMON Mon Sep  7 10:00:00 2020 | 5 Sep 2020 08:00:00 GMT | 2020-09-05T08:00Z",
                "a@b Mon Sep  7 10:00:00 2020   | 3 Jan 2009 08:00:00 GMT | 2009-01-03T08:00Z",
                "a@b Thu Jan  1 00:00:00 1970   | 3 Jan 2009 08:00:00 GMT | 2009-01-03T08:00Z",
                "- Mon Sep 07 10:00:00 2020     | 3 Jan 2009 08:00:00 -0500 |"
                        + " 2009-01-03T08:00-05:00",
                "- Mon Sep 07 10:00:00 2020     | none                      | 2020-09-07T10:00Z",
                "???@??? Mon Sep 07 10:00:00 2020 | 3 Jan 2009 08:00:00 GMT | 2009-01-03T08:00Z",
                "a                              | 3 Jan 2009 08:00:00 +0530 |"
                        + " 2009-01-03T08:00+05:30",
            })
    void readsTheDateOfEachDialect(String from, String received, String date) throws IOException {
        String header = "Received: by mx; " + received + "\nDate: Thu, 1 Jan 1998 00:00:00 +0000\n";
        String fields = received.equals("none") ? "A: 1\n" : header;
        assertEquals(List.of(date), read("From " + from + "\n" + fields + "\n").dates());
    }

    @Test
    void importsCompleteMessagesAndReportsTheOthers() throws IOException {
        Collected found = read("rubbish\n\nFrom a\nA: 1\n\nx\n\nFrom b\n\nFrom c\nC: \0\n\n");
        assertEquals(List.of("A: 1\r\n\r\nx\r\n", "C: \0\r\n"), found.texts());
        Path file = folder.resolve("mbox");
        assertEquals(
                List.of(
                        file + " at octet 0: text before the first message",
                        file + " at octet 25: message is empty"),
                found.damaged);
    }

    /** Tests lengths around the one above which a line is read in pieces. */
    @Test
    void keepsLinesOfAnyLength() throws IOException {
        for (int length = Lookahead.LINE_MAX - 7; length < Lookahead.LINE_MAX + 2; length++) {
            String text = "A: 1\r\n\r\n" + "x".repeat(length) + "\r\n";
            assertEquals(
                    List.of(text, text),
                    read("From a\r\n" + text + "\r\nFrom b\r\n" + text).texts());
        }
    }

    private Collected read(String text) throws IOException {
        Path file = folder.resolve("mbox");
        Files.writeString(file, text, StandardCharsets.ISO_8859_1);
        return Collected.from(file);
    }
}
