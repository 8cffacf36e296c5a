package io.culver.transfer.mailfile;

import static io.culver.transfer.mailfile.FileSet.mail;
import static io.culver.transfer.mailfile.FileSet.mbox;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mail in valid and broken archives. */
class ArchivesTest {
    private static final int MEBIBYTE = 1 << 20;

    @TempDir private Path folder;

    private final FileSet maildir =
            new FileSet()
                    .with("Maildir/cur/1600000000.1.host:2,S", mail("in"))
                    .with("Maildir/.Work/cur/1600000000.2.host:2,FS", mail("work"));

    @Test
    void readsAZipOfMessages() throws IOException {
        byte[] zip =
                new FileSet().with("2.eml", mail("two")).with("Work/10.eml", mail("ten")).zip();
        assertEquals(List.of(": two", "Work: ten"), read("mail.zip", zip).places());
    }

    @Test
    void readsAMaildirInATarFile() throws IOException {
        var tar = new ByteArrayOutputStream();
        maildir.tar(tar);
        Collected found = read("mail.tar", tar.toByteArray());
        assertEquals(List.of(": in", "Work: work"), found.places());
        assertEquals(List.of("[\\Seen]", "[\\Flagged, \\Seen]"), found.flags());
        assertEquals(List.of(": in", "Work: work"), read("mail.tgz", gzip(tar)).places());
    }

    @Test
    void readsCompressedMboxFiles() throws IOException {
        var mbox = new ByteArrayOutputStream();
        mbox.writeBytes(mbox("a", "b").getBytes(StandardCharsets.UTF_8));
        assertEquals(List.of(": a", ": b"), read("2019.mbox.gz", gzip(mbox)).places());
        assertEquals(List.of("2019: a", "2019: b"), Collected.from(folder).places());
    }

    @Test
    void readsATruncatedArchiveUpToItsEnd() throws IOException {
        FileSet files = new FileSet().with("1.eml", mail("one")).with("2.eml", noise());
        byte[] zip = files.zip();
        Collected found = read("mail.zip", Arrays.copyOf(zip, zip.length - MEBIBYTE / 2));
        assertEquals(List.of(": one"), found.places());
        assertTrue(found.damaged.getFirst().contains("2.eml"), found.damaged.toString());

        var tar = new ByteArrayOutputStream();
        files.tar(tar);
        byte[] tgz = gzip(tar);
        found = read("mail.tgz", Arrays.copyOf(tgz, tgz.length - MEBIBYTE / 2));
        assertEquals(List.of(": one"), found.places());
        assertTrue(found.damaged.getFirst().contains("2.eml"), found.damaged.toString());
    }

    @Test
    void skipsAndReportsPathsThatLeadOutOfTheArchive() throws IOException {
        byte[] zip = new FileSet().with("../../x.eml", mail("x")).with("1.eml", mail("one")).zip();
        Collected found = read("mail.zip", zip);
        assertEquals(List.of(": one"), found.places());
        assertEquals(1, found.damaged.size());
    }

    /** A hundred kilobytes that expand to a hundred megabytes. */
    @Test
    @Tag("slow")
    void skipsAndReportsDecompressionBombs() throws IOException {
        byte[] bomb = new byte[100 * MEBIBYTE];
        byte[] from = mbox("bomb").getBytes(StandardCharsets.UTF_8);
        System.arraycopy(from, 0, bomb, 0, from.length);
        byte[] zip = new FileSet().with("a.mbox", bomb).with("b.mbox", mbox("one")).zip();
        Collected found = read("mail.zip", zip);
        assertEquals(List.of("b: one"), found.places());
        assertTrue(found.damaged.getFirst().contains("times its size"), found.damaged.toString());
    }

    /** A file that is cut off lacks its directory, and is read in another way. */
    @ParameterizedTest
    @CsvSource({"2.eml, 0", "2.mbox, 0", "2.eml, 30", "2.mbox, 30"})
    void takesNothingOfAZipEntryWithAWrongChecksum(String name, int cut) throws IOException {
        byte[] zip =
                new FileSet()
                        .with("1.eml", mail("one"))
                        .with(name, mbox("pay 1000") + mbox("more").repeat(5_000))
                        .with("3.eml", mail("three"))
                        .zip(it -> it.setLevel(Deflater.NO_COMPRESSION));
        Collected found = read("mail.zip", Arrays.copyOf(flipped(zip, "1000"), zip.length - cut));
        assertEquals(List.of(": one", ": three"), found.places());
        assertTrue(
                found.damaged.getFirst().contains(name + ": is damaged"), found.damaged.toString());
    }

    @Test
    void takesNothingOfAGzipFileWithAWrongChecksum() throws IOException {
        String text = mbox("pay 1000") + mbox("more").repeat(5_000);
        var tar = new ByteArrayOutputStream();
        new FileSet().with("a.mbox", text).with("1.eml", mail("one")).tar(tar);
        for (byte[] content : List.of(text.getBytes(StandardCharsets.UTF_8), tar.toByteArray())) {
            var stored = new GzipParameters();
            stored.setCompressionLevel(Deflater.NO_COMPRESSION);
            var octets = new ByteArrayOutputStream();
            try (var gzip = new GzipCompressorOutputStream(octets, stored)) {
                gzip.write(content);
            }
            Collected found = read("mail.gz", flipped(octets.toByteArray(), "1000"));
            assertEquals(List.of(), found.places());
            assertEquals(1, found.damaged.size(), found.damaged.toString());
            assertTrue(found.damaged.getFirst().contains("is damaged"), found.damaged.toString());
        }
    }

    /** Each of the two files has a header and a content of 512 octets. */
    @ParameterizedTest
    @ValueSource(ints = {1024, 1100})
    void reportsATarFileThatEndsBetweenItsFiles(int size) throws IOException {
        var tar = new ByteArrayOutputStream();
        maildir.tar(tar);
        Collected found = read("mail.tar", Arrays.copyOf(tar.toByteArray(), size));
        assertEquals(List.of(": in"), found.places());
        assertTrue(found.damaged.getFirst().contains("is cut off after"), found.damaged.toString());
    }

    @Test
    void reportsWhatFollowsTheEndOfATarFile() throws IOException {
        var twice = new ByteArrayOutputStream();
        maildir.tar(twice);
        maildir.tar(twice);
        assertEquals(1, read("mail.tar", twice.toByteArray()).damaged.size());
    }

    /** Dovecot compresses the files of a Maildir without changing their names. */
    @ParameterizedTest
    @ValueSource(strings = {"gz", "bzip2", "xz", "zstd", "lz4-framed", "lz4-block"})
    void readsCompressedMessages(String method) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (OutputStream out =
                new CompressorStreamFactory().createCompressorOutputStream(method, packed)) {
            out.write(mail("packed").getBytes(StandardCharsets.UTF_8));
        }
        byte[] file =
                method.equals("lz4-block") ? ofDovecot(packed.toByteArray()) : packed.toByteArray();
        Collected found =
                Collected.from(
                        new FileSet()
                                .with("cur/1600000000.1.host:2,SZ", file)
                                .with(
                                        "cur/1600000000.2.host:2,SZ",
                                        Arrays.copyOf(file, file.length - 9))
                                .with("new/1600000000.3.host", file)
                                .in(folder));
        assertEquals(List.of(": packed", ": packed"), found.places());
        assertEquals(1, found.damaged.size(), found.damaged.toString());
    }

    private static byte[] ofDovecot(byte[] block) {
        return ByteBuffer.allocate(15 + 8 + block.length)
                .put("Dovecot-LZ4\r*\u009B\u00C5".getBytes(StandardCharsets.ISO_8859_1))
                .putInt(1 << 16)
                .putInt(block.length)
                .put(block)
                .array();
    }

    @Test
    @SuppressWarnings("PreferCharsetOverload") // that overload is private
    void readsNamesInACodePage() throws IOException {
        byte[] german =
                new FileSet().with("Büro/1.eml", mail("x")).zip(it -> it.setEncoding("IBM437"));
        assertEquals(List.of("Büro: x"), read("a.zip", german).places());
        assertTrue(
                MailSource.of(folder.resolve("a.zip"), Clock.systemUTC())
                        .describe()
                        .contains("--name-charset"));

        byte[] russian =
                new FileSet().with("Счета/1.eml", mail("x")).zip(it -> it.setEncoding("IBM866"));
        Path file = Files.write(folder.resolve("b.zip"), russian);
        MailSource source =
                MailSource.of(
                        file, false, Optional.of(Charset.forName("IBM866")), Clock.systemUTC());
        assertEquals(List.of("Счета: x"), Collected.from(source).places());
    }

    private static byte[] flipped(byte[] octets, String text) {
        byte[] changed = octets.clone();
        changed[new String(octets, StandardCharsets.ISO_8859_1).indexOf(text)] ^= 8;
        return changed;
    }

    private static byte[] noise() {
        byte[] noise = new byte[MEBIBYTE];
        new SplittableRandom(1).nextBytes(noise);
        return noise;
    }

    private static byte[] gzip(ByteArrayOutputStream content) throws IOException {
        var octets = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(octets)) {
            content.writeTo(gzip);
        }
        return octets.toByteArray();
    }

    private Collected read(String name, byte[] octets) throws IOException {
        return Collected.from(Files.write(folder.resolve(name), octets));
    }
}
