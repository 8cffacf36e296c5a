package io.culver.transfer.mailfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.Octets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports into a directory whose files a power cut has left empty, short, or with zeros. */
class RepeatedExportTest {
    private static final String TWICE = "Subject: twice\r\n\r\nFrom here\r\n\r\n";
    private static final List<String> MAIL = List.of("Subject: a\r\n\r\nno line end", TWICE, TWICE);

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"empty", "short", "zeros"})
    void fillsEachFileOfAMaildir(String damage) throws IOException {
        export(new MaildirSink(folder), MAIL);
        for (int i = 0; i < MAIL.size(); i++) {
            Path file = messageFiles().get(i);
            int size = (int) Files.size(file);
            byte[] left =
                    Arrays.copyOf(Files.readAllBytes(file), damage.equals("empty") ? 0 : size / 2);
            Files.write(file, damage.equals("zeros") ? Arrays.copyOf(left, size) : left);
            Files.write(folder.resolve(ExportIndex.FILE), new byte[] {(byte) 0xC3});
            Files.write(folder.resolve(MaildirKeywords.LETTERS), new byte[0]);
            assertEquals(1, Collected.from(folder).damaged.size());

            assertEquals(1, export(new MaildirSink(folder), MAIL));
            assertRestores(MAIL);
        }
    }

    @Test
    void completesAnMboxFileThatEndsAnywhere() throws IOException {
        export(new MboxSink(folder), MAIL);
        Path file = folder.resolve("INBOX.mbox");
        byte[] whole = Files.readAllBytes(file);
        for (int cut = 0; cut <= whole.length; cut++) {
            for (int size : new int[] {cut, whole.length + 100}) {
                Files.write(file, Arrays.copyOf(Arrays.copyOf(whole, cut), size));
                int[] kept = {0};
                EarlierMbox.repair(file, _ -> kept[0]++);
                byte[] left = Files.readAllBytes(file);
                assertEquals(endOf(kept[0], whole), left.length, "cut at " + cut);
                assertTrue(Arrays.equals(left, Arrays.copyOf(whole, left.length)), "cut at " + cut);
                assertTrue(cut < endOf(kept[0] + 1, whole), "cut at " + cut);
            }
        }
        Files.write(file, new byte[whole.length]);
        assertEquals(MAIL.size(), export(new MboxSink(folder), MAIL));
        assertRestores(MAIL);
    }

    private static int endOf(int messages, byte[] mbox) {
        String text = new String(mbox, StandardCharsets.ISO_8859_1) + "From culver@".repeat(2);
        int end = 0;
        for (int i = 0; i < messages; i++) {
            end = text.indexOf("From culver@", end + 1);
        }
        return end;
    }

    /** These would be decompressed, split, converted or left out in the files of other programs. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoresMessagesThatLookLikeSomethingElse(boolean isMbox) throws IOException {
        List<String> odd =
                List.of(
                        "\u001F\u008B\10 is not gzip",
                        "CRYPTED\3\7",
                        "\u00EF\u00BB\u00BFSubject: mark\r\r",
                        "Content-Length: 3\r\n\r\nx\r\n\r\n\r\n",
                        "A: 1\r\n\r\nxFrom a@b Mon Sep  7 10:00:00 2020\r\nReceived: x\r\n\r\nFrom\r\nB: 2\r\n");
        export(isMbox ? new MboxSink(folder) : new MaildirSink(folder), odd);
        assertRestores(odd);
    }

    private void assertRestores(List<String> mail) throws IOException {
        Collected found = Collected.from(folder);
        assertEquals(List.of(), found.damaged);
        assertEquals(mail.stream().sorted().toList(), found.texts().stream().sorted().toList());
        assertEquals(List.of("[\\Seen, a,b]"), found.flags().stream().distinct().toList());
    }

    private List<Path> messageFiles() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("cur"))) {
            return files.sorted().toList();
        }
    }

    /** Returns how many messages had to be written. */
    private static int export(MailSink sink, List<String> mail) throws IOException {
        Flags flags = Flags.of(Flag.SEEN, Flag.of("a,b"));
        int written = 0;
        try (sink) {
            sink.folder(FoundFolder.of(""));
            for (String text : mail) {
                Octets octets = Octets.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
                if (!sink.claim(ContentDigest.of(octets), flags)) {
                    sink.write(new FoundMessage("", octets, flags, Optional.empty(), ""));
                    written++;
                }
            }
        }
        return written;
    }
}
