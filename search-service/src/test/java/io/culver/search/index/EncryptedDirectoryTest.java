package io.culver.search.index;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Octets;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.RandomAccessInput;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Lucene expects of a directory, and what the disk gets to see. */
class EncryptedDirectoryTest {
    private static final IndexKey KEY = new IndexKey(Octets.wrap(new byte[32]), 1);

    @TempDir private Path folder;
    private final Random random = new Random(1);
    private FSDirectory disk;
    private EncryptedDirectory files;

    @BeforeEach
    void open() throws IOException {
        disk = FSDirectory.open(folder);
        files = new EncryptedDirectory(disk, KEY, random);
    }

    @AfterEach
    void close() throws IOException {
        files.close();
    }

    private byte[] write(Directory into, String name, int length) throws IOException {
        byte[] content = new byte[length];
        random.nextBytes(content);
        try (IndexOutput out = into.createOutput(name, IOContext.DEFAULT)) {
            for (int at = 0; at < length; at = (int) out.getFilePointer()) {
                out.writeByte(content[at]);
                int count = Math.min(length - at - 1, random.nextInt(1 << random.nextInt(15)));
                out.writeBytes(content, at + 1, count);
            }
            var checksum = new CRC32();
            checksum.update(content);
            assertEquals(checksum.getValue(), out.getChecksum());
        }
        return content;
    }

    private byte[] read(String name) throws IOException {
        try (IndexInput in = files.openInput(name, IOContext.READONCE)) {
            byte[] content = new byte[(int) in.length()];
            in.readBytes(content, 0, content.length);
            assertThrows(EOFException.class, in::readByte);
            return content;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 15, 16, 17, 1023, 1024, 1025, 4095, 4096, 4097, 100_000})
    void theDiskHasAHeaderAndPlainAesCtr(int length) throws IOException, GeneralSecurityException {
        byte[] content = write(files, "a", length);
        assertEquals(length, files.fileLength("a"));
        assertArrayEquals(content, read("a"));

        byte[] stored = Files.readAllBytes(folder.resolve("a"));
        Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, KEY.secret(), new IvParameterSpec(stored, 16, 16));
        assertArrayEquals(content, cipher.doFinal(stored, 32, stored.length - 32));
    }

    @Test
    void eachFileHasItsOwnSaltAlsoUnderAFormerNameOrATemporaryOne() throws IOException {
        write(files, "a", 10);
        Optional<FileHeader> first = FileHeader.read(folder.resolve("a"));
        files.deleteFile("a");
        write(files, "a", 10);
        assertNotEquals(first, FileHeader.read(folder.resolve("a")));
        String name;
        try (IndexOutput out = files.createTempOutput("_0", "sort", IOContext.DEFAULT)) {
            name = out.getName();
            out.writeByte((byte) 7);
        }
        assertArrayEquals(new byte[] {7}, read(name));
        assertEquals(
                2,
                FileHeader.ofFiles(folder).stream().flatMap(Optional::stream).distinct().count());
    }

    @Test
    void clonesAndNestedSlicesAreReadByManyThreads() throws IOException {
        byte[] content = write(files, "a", 70_001);
        try (IndexInput in = files.openInput("a", IOContext.DEFAULT)) {
            in.seek(5);
            IntStream.range(0, 40)
                    .parallel()
                    .forEach(seed -> {
                        try {
                            IndexInput clone = in.clone();
                            assertEquals(5, clone.getFilePointer());
                            wander(clone, content, new Random(seed), 4);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
            assertEquals(content[5], in.readByte());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 63, 64, 600})
    void aFileIsReadBackwards(int step) throws IOException {
        byte[] content = write(files, "a", 5_000);
        ByteBuffer expected = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        try (IndexInput in = files.openInput("a", IOContext.DEFAULT)) {
            for (int at = content.length - Long.BYTES; at >= 0; at -= step) {
                in.seek(at);
                assertEquals(expected.getLong(at), in.readLong());
                assertEquals(at + Long.BYTES, in.getFilePointer());
            }
        }
    }

    private static void wander(IndexInput in, byte[] content, Random dice, int depth)
            throws IOException {
        assertEquals(content.length, in.length());
        ByteBuffer expected = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        RandomAccessInput any = in.randomAccessSlice(0, content.length);
        for (int i = 0; i < 50 && content.length > 8; i++) {
            int at = dice.nextInt(content.length - 8);
            assertEquals(expected.getLong(at), any.readLong(at));
            assertEquals(expected.getInt(at + 1), any.readInt(at + 1));
            assertEquals(expected.getShort(at + 3), any.readShort(at + 3));
            in.prefetch(at, 1);
            in.seek(at);
            assertEquals(expected.getLong(at), in.readLong());
            byte[] range = new byte[dice.nextInt(Math.min(content.length - at - 7, 9000))];
            in.readBytes(range, 0, range.length);
            assertArrayEquals(Arrays.copyOfRange(content, at + 8, at + 8 + range.length), range);
        }
        in.seek(content.length);
        assertThrows(EOFException.class, in::readByte);
        assertThrows(EOFException.class, () -> in.seek(content.length + 1L));
        assertThrows(IllegalArgumentException.class, () -> in.slice("", -1, 1));
        assertThrows(IllegalArgumentException.class, () -> in.slice("", 1, content.length));
        if (depth > 0) {
            int from = dice.nextInt(content.length + 1);
            int to = from + dice.nextInt(content.length - from + 1);
            try (IndexInput slice = in.slice("part", from, to - from)) {
                wander(slice, Arrays.copyOfRange(content, from, to), dice, depth - 1);
            }
        }
    }

    @Test
    void aFlippedBitFailsLucenesChecksum() throws IOException {
        try (IndexOutput out = files.createOutput("a", IOContext.DEFAULT)) {
            CodecUtil.writeHeader(out, "test", 1);
            CodecUtil.writeFooter(out);
        }
        checkSum("a");
        byte[] stored = Files.readAllBytes(folder.resolve("a"));
        for (int at = 0; at < stored.length; at++) {
            byte[] damaged = stored.clone();
            damaged[at] ^= 1;
            Files.write(folder.resolve("b"), damaged);
            assertThrows(CorruptIndexException.class, () -> checkSum("b"), "at " + at);
        }
    }

    private void checkSum(String name) throws IOException {
        try (IndexInput in = files.openInput(name, IOContext.DEFAULT)) {
            CodecUtil.checksumEntireFile(in);
        }
    }

    @Test
    void filesAreRenamedSyncedAndRefusedAsOnAnyDisk() throws IOException {
        byte[] content = write(files, "a", 5000);
        assertThrows(FileAlreadyExistsException.class, () -> write(files, "a", 1));
        files.sync(List.of("a"));
        files.rename("a", "b");
        files.syncMetaData();
        assertArrayEquals(new String[] {"b"}, files.listAll());
        assertArrayEquals(content, read("b"));
        assertThrows(NoSuchFileException.class, () -> read("a"));
        assertThrows(NoSuchFileException.class, () -> files.fileLength("a"));
        IndexInput in = files.openInput("b", IOContext.DEFAULT);
        IndexInput clone = in.clone();
        in.close();
        assertThrows(AlreadyClosedException.class, clone::readByte);
    }

    @Test
    void anInterruptedConversionIsReadableAndContinues() throws IOException {
        byte[] done = write(files, "a", 3000);
        byte[] plain = write(disk, "b", 3000);
        write(files, "_converted.tmp", 100);
        Files.createDirectory(folder.resolve("foreign"));
        assertArrayEquals(plain, read("b"));
        assertEquals(3000, files.fileLength("b"));
        assertTrue(FileHeader.ofFiles(folder).contains(Optional.empty()));

        files.encryptPlainFiles();
        assertFalse(FileHeader.ofFiles(folder).contains(Optional.empty()));
        assertArrayEquals(new String[] {"a", "b", "foreign"}, files.listAll());
        assertArrayEquals(done, read("a"));
        assertArrayEquals(plain, read("b"));
    }
}
