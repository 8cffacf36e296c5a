package io.culver.transfer.mailfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Messages of Apple Mail whose attachments are in files beside them. */
class AppleAttachmentsTest {
    private static final String DATA = "Work.mbox/Data/1/";

    private static final String PARTIAL =
            """
            Subject: offer
            Content-Type: multipart/mixed; boundary=a

            --a

            See these.
            --a
            Content-Type: multipart/related; boundary=b

            --b
            X-Apple-Content-Length: 4
            Content-Type: text/csv; name=list.csv
            Content-Transfer-Encoding: quoted-printable


            --b--
            --a
            Content-Type: message/rfc822
            X-Apple-Content-Length: 30


            --a
            Content-Type: application/zip; name=plans.zip
            Content-Transfer-Encoding: base64
            X-Apple-Content-Length: 8

            --a--
            """;

    private static final String WHOLE =
            """
            Subject: offer
            Content-Type: multipart/mixed; boundary=a

            --a

            See these.
            --a
            Content-Type: multipart/related; boundary=b

            --b
            Content-Type: text/csv; name=list.csv
            Content-Transfer-Encoding: base64

            YT1i
            --b--
            --a
            Content-Type: message/rfc822

            Subject: inner

            Hello.
            --a
            Content-Type: application/zip; name=plans.zip
            Content-Transfer-Encoding: base64

            UEsDBA==
            --a--
            """
                    .replace("\n", "\r\n");

    @TempDir private Path folder;

    private final FileSet files =
            new FileSet()
                    .with(DATA + "Attachments/7/2.1/list.csv", "a=b")
                    .with(DATA + "Attachments/7/2.1/.DS_Store", "\0")
                    .with(DATA + "Messages/7.partial.emlx", PARTIAL.length() + "\n" + PARTIAL)
                    .with(DATA + "Attachments/7/3/inner.eml", "Subject: inner\n\nHello.");

    @Test
    void putsThemIntoTheMessageFromDirectoriesAndArchives() throws IOException {
        files.with(DATA + "Attachments/7/4/plans.zip", "PK\3\4");
        var tar = new ByteArrayOutputStream();
        files.tar(tar);
        for (Path source :
                List.of(
                        files.in(folder.resolve("Mail")),
                        Files.write(folder.resolve("a.zip"), files.zip()),
                        Files.write(folder.resolve("a.tar"), tar.toByteArray()))) {
            Collected found = Collected.from(source);
            assertEquals(List.of(WHOLE), found.texts());
            assertEquals(List.of("Work"), found.folderNames());
            assertEquals(List.of(), found.damaged);
            assertEquals(List.of(), found.skipped);
        }
    }

    @Test
    void takesTheEncodedPartsOfOldVersions() throws IOException {
        files.with(DATA + "Messages/7.4.emlxpart", "UEsDBA==");
        assertEquals(List.of(WHOLE), Collected.from(files.in(folder)).texts());
    }

    @Test
    void namesThoseThatAreMissingAndTakesTheRest() throws IOException {
        Collected found = Collected.from(files.in(folder));
        assertTrue(found.texts().getFirst().contains("YT1i"));
        assertEquals(1, found.damaged.size());
        assertTrue(found.damaged.getFirst().endsWith(": plans.zip"), found.damaged.getFirst());
    }
}
