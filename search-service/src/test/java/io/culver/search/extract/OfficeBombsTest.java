package io.culver.search.extract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.poi.common.usermodel.PictureType;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Office documents of a few megabytes that unpack to gigabytes. */
@Tag("slow")
class OfficeBombsTest {
    private static final String MARK = "harbour";

    /** Looks like an archive, and so is read to its end. */
    private static final String PICTURE = "PK\3\4>" + MARK + "<";

    private static final String BLOCK = " ".repeat(1 << 20);
    private static final int BLOCKS = 3 << 10;

    @TempDir private Path directory;
    private ReadByWorkers workers;

    @BeforeEach
    void start() {
        workers = new ReadByWorkers(WorkerSettings.of(directory));
    }

    @AfterEach
    void stop() {
        workers.close();
    }

    /** Their readers collect a paragraph or a cell on the heap. */
    @ParameterizedTest
    @ValueSource(strings = {"docx", "xlsx", "pptx"})
    void anEndlessTextEndsAtTheHeap(String format) throws IOException {
        byte[] document =
                switch (format) {
                    case "docx" -> SampleDocuments.docx(MARK);
                    case "xlsx" -> SampleDocuments.xlsx(MARK);
                    default -> SampleDocuments.pptx(MARK);
                };
        assertStopped(SkipReason.MEMORY, "a." + format, bomb(document, ""), ReadByWorkers.LONG);
    }

    @Test
    void anEndlessTagEndsAtTheTime() throws IOException {
        Duration time = Duration.ofSeconds(3);
        assertStopped(SkipReason.TIME, "a.odt", bomb(SampleDocuments.odt(MARK), "<a"), time);
        assertTrue(workers.used().compareTo(time.multipliedBy(2)) < 0, workers.used()::toString);
    }

    @Test
    void anEndlessPictureEndsAtTheUnpackedSize() throws IOException, InvalidFormatException {
        var out = new ByteArrayOutputStream();
        try (var document = new XWPFDocument()) {
            document.addPictureData(SampleDocuments.octets(PICTURE), PictureType.PNG);
            document.write(out);
        }
        assertStopped(
                SkipReason.EXPANSION, "a.docx", bomb(out.toByteArray(), ""), ReadByWorkers.LONG);
    }

    /** The reader of OpenDocument writes a picture to a file before anything counts it. */
    @Test
    void anEndlessPictureEndsAtTheDisk() throws IOException {
        byte[] document =
                SampleDocuments.zip(
                        "mimetype",
                        SampleDocuments.octets("application/vnd.oasis.opendocument.text"),
                        "Pictures/a.png",
                        SampleDocuments.octets(PICTURE),
                        "content.xml",
                        SampleDocuments.octets("<a/>"));
        assertEquals(
                DocumentText.skipped(SkipReason.EXPANSION),
                workers.read("a.odt", bomb(document, "")));
        assertEquals(0, workers.count(), "it was killed");
    }

    private void assertStopped(SkipReason reason, String name, byte[] bomb, Duration time) {
        DocumentText text = workers.read(name, name, () -> new ByteArrayInputStream(bomb), time);
        assertEquals(Optional.of(reason), text.skipped());
    }

    /** Inserts a beginning and 3 GiB of spaces wherever a document has the mark. */
    private static byte[] bomb(byte[] document, String begin) throws IOException {
        var out = new ByteArrayOutputStream();
        try (var in = new ZipInputStream(new ByteArrayInputStream(document));
                var zip = new ZipArchiveOutputStream(out)) {
            for (ZipEntry it = in.getNextEntry(); it != null; it = in.getNextEntry()) {
                String content = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
                int at = content.indexOf(">" + MARK + "<") + 1;
                if (at == 0) {
                    add(it.getName(), List.of(content), zip);
                } else {
                    List<String> parts = new ArrayList<>(List.of(content.substring(0, at) + begin));
                    parts.addAll(Collections.nCopies(BLOCKS, BLOCK));
                    parts.add(content.substring(at));
                    add(it.getName(), parts, zip);
                }
            }
        }
        return out.toByteArray();
    }

    /** Compresses the block only once. */
    private static void add(String name, List<String> parts, ZipArchiveOutputStream zip)
            throws IOException {
        byte[] block = BLOCK.getBytes(StandardCharsets.ISO_8859_1);
        byte[] packedBlock = deflated(block);
        var packed = new ByteArrayOutputStream();
        var checksum = new CRC32();
        long size = 0;
        for (String part : parts) {
            boolean isBlock = part.equals(BLOCK);
            byte[] plain = isBlock ? block : part.getBytes(StandardCharsets.ISO_8859_1);
            checksum.update(plain);
            size += plain.length;
            packed.write(isBlock ? packedBlock : deflated(plain));
        }
        packed.write(new byte[] {3, 0}); // an empty last block, RFC 1951 §3.2.3
        var entry = new ZipArchiveEntry(name);
        entry.setMethod(ZipEntry.DEFLATED);
        entry.setCrc(checksum.getValue());
        entry.setSize(size);
        entry.setCompressedSize(packed.size());
        zip.addRawArchiveEntry(entry, new ByteArrayInputStream(packed.toByteArray()));
    }

    private static byte[] deflated(byte[] plain) {
        try (var deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true)) {
            deflater.setInput(plain);
            byte[] packed = new byte[plain.length + 1024];
            return Arrays.copyOf(
                    packed, deflater.deflate(packed, 0, packed.length, Deflater.FULL_FLUSH));
        }
    }
}
