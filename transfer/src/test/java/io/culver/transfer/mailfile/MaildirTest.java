package io.culver.transfer.mailfile;

import static io.culver.transfer.mailfile.FileSet.mail;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Maildirs of Dovecot, Courier, KMail and others. */
class MaildirTest {
    private static final String NAME = "1600000000.M1P1.host";

    @TempDir private Path folder;

    @Test
    void readsKeywordsOfDovecot() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("cur/" + NAME + ",S=61:2,FSab", mail("tagged"))
                                .with("new/" + NAME, mail("new"))
                                .with("tmp/" + NAME, mail("unfinished"))
                                .with("dovecot-uidlist", "3 V1 N2\n")
                                .with("dovecot-keywords", "0 $Label1\n1 Work\n")
                                .with(".Work/cur/" + NAME + ":2,Sa", mail("other"))
                                .with(".Work/dovecot-keywords", "0 Other\n"));
        assertEquals(List.of("Work: other", ": tagged", ": new"), found.places());
        assertEquals(
                List.of("[\\Seen, Other]", "[\\Flagged, \\Seen, $Label1, Work]", "[]"),
                found.flags());
        assertEquals(List.of(), found.damaged);
    }

    @Test
    void readsKeywordsAndSubscriptionsOfCourier() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("cur/" + NAME + ":2,S", mail("tagged"))
                                .with(".A/cur/", "")
                                .with(".B/cur/", "")
                                .with("courierimapsubscribed", "INBOX.B\n")
                                .with(
                                        "courierimapkeywords/:list",
                                        "Old\nWork\n\n" + NAME + ":1\n"));
        assertEquals(List.of("[\\Seen, Work]"), found.flags());
        assertEquals(
                List.of(true, false, true),
                found.folders.stream().map(FoundFolder::isSubscribed).toList());
        assertEquals(List.of(), found.skipped);
    }

    @ParameterizedTest
    @ValueSource(strings = {";", "!", "_", "%3A", "\uF022", "\uF03A"})
    void readsFlagsAfterWhatStandsForTheColon(String colon) throws IOException {
        byte[] zip = new FileSet().with("cur/" + NAME + colon + "2,FS", mail("x")).zip();
        Collected found = Collected.from(Files.write(folder.resolve("a.zip"), zip));
        assertEquals(List.of("[\\Flagged, \\Seen]"), found.flags());
    }

    @Test
    void readsFlagsOfThunderbirdFromTheHeader() throws IOException {
        String text = "X-Mozilla-Status: 0001\n" + mail("x");
        Collected found =
                read(new FileSet().with("cur/1600000000123.eml", text).with("new/" + NAME, text));
        assertEquals(List.of("[\\Seen]", "[]"), found.flags());
    }

    /** A folder's directory, and its name. */
    @ParameterizedTest
    @CsvSource({
        ".Entw&APw-rfe, Entwürfe",
        ".Kunden &- Partner, Kunden & Partner",
        ".Entwürfe.2019, Entwürfe/2019",
        ".R&D-Team, R&D-Team",
        ".v1&AC4-2, v1.2",
        ".v1\\2e2, v1.2",
        "Work/2019, Work/2019",
        "Work/.2019, Work/2019",
        "INBOX, ''",
        "Archives.sbd/2019, Archives/2019",
        ".Work.directory/2019, Work/2019"
    })
    void readsFolderNames(String directory, String name) throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("Other/cur/", "")
                                .with(directory + "/cur/" + NAME + ":2,S", mail("x")));
        assertEquals(List.of(name + ": x"), found.places());
    }

    @Test
    void readsSubscriptionsOfDovecot() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("cur/", "")
                                .with(".A/cur/", "")
                                .with(".A.B/cur/", "")
                                .with(".C/cur/", "")
                                .with("subscriptions", "V\t2\n\nA\tB\nC\n"));
        assertEquals(List.of("", "A", "A/B", "C"), found.folderNames());
        assertEquals(
                List.of(true, false, true, true),
                found.folders.stream().map(FoundFolder::isSubscribed).toList());
    }

    /** File name, file time, date in the header, and the resulting date of receipt. */
    @ParameterizedTest
    @CsvSource({
        NAME + ":2_S, 2020-09-13T12:26:40Z, 1 Jan 2009 00:00:00 +0000, 2020-09-13T12:26:40Z",
        NAME + ":2_S, 2015-01-01T00:00:00Z, 1 Jan 2009 00:00:00 +0000, 2015-01-01T00:00Z",
        NAME + ":2_S, 2022-01-01T00:00:00Z, none, 2020-09-13T12:26:40Z",
        NAME + ":2_S, 2022-01-01T00:00:00Z, 1 Jan 2009 00:00:00 +0100, 2009-01-01T00:00+01:00",
        NAME + "_U=7:2_S, 2020-09-13T12:26:40Z, 1 Jan 2009 00:00:00 +0000, 2009-01-01T00:00Z",
        "any, 2020-09-13T12:26:40Z, 1 Jan 2009 00:00:00 +0000, 2020-09-13T12:26:40Z"
    })
    void usesTheFileTimeUnlessTheFileWasCopied(
            String name, String file, String date, String received) throws IOException {
        String header = date.equals("none") ? "" : "Date: " + date + "\n";
        String path = "cur/" + name.replace('_', ',');
        new FileSet().with(path, header + mail("x")).in(folder);
        Files.setLastModifiedTime(folder.resolve(path), FileTime.from(Instant.parse(file)));
        assertEquals(List.of(received), Collected.from(folder).dates());
    }

    private Collected read(FileSet files) throws IOException {
        return Collected.from(files.in(folder));
    }

    @Test
    void readsTheNamesOfEvolution() throws IOException {
        Collected found =
                read(
                        new FileSet()
                                .with("..maildir++", "maildir++ 1\n")
                                .with("cur/", "")
                                .with(".Offers_2E2024.My_5F2E/cur/" + NAME + ":2,S", mail("x")));
        assertEquals(List.of("Offers.2024/My_2E: x"), found.places());
    }
}
