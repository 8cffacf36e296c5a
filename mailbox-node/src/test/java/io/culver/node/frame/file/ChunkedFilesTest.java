package io.culver.node.frame.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.BlobId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Table;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkedFilesTest {
    private static final Caller OWNER = Caller.NOBODY;

    private final Store store = MemoryStore.open();
    private final Registry registry = store.accounts().registry();
    private final ManualClock clock = new ManualClock();
    private final ChunkedFiles files =
            new ChunkedFiles(
                    registry, store.blobs(), store.marks(), clock, new SplittableRandom(1));

    @ParameterizedTest
    @ValueSource(ints = {0, 1, FileLimits.CHUNK_OCTETS, 65 * FileLimits.CHUNK_OCTETS + 1})
    @Tag("slow")
    void returnsWhatWasWritten(int size) throws IOException {
        byte[] octets = new byte[size];
        new SplittableRandom(2).nextBytes(octets);

        StoredFile file = write(octets);

        assertEquals(new StoredFiles.Entry("a.csv", size), files.describe(file));
        assertArrayEquals(octets, files.open(file).readAllBytes());
    }

    @Test
    void storesNeitherTheKeyNorTheText() {
        StoredFile file = write("password".getBytes(StandardCharsets.US_ASCII));
        Registry.Row row = rows().getFirst();
        BlobId blob = FileCipher.blob(row.name());

        assertFalse((row.name() + text(row.value())).contains(file.value()));
        assertFalse(text(store.blobs().getUnencrypted(blob, 0)).contains("password"));

        store.blobs().delete(blob, 1);
        store.blobs().putUnencrypted(blob, 0, Octets.wrap(new byte[24]));
        assertEquals(
                MailError.CORRUPTION,
                assertThrows(MailException.class, files.open(file)::read).error());
    }

    @Test
    void theKeyOfAFileOpensNoChunkWithoutTheRow() {
        StoredFile file = write(new byte[1]);
        byte[] chunk =
                store.blobs()
                        .getUnencrypted(FileCipher.blob(rows().getFirst().name()), 0)
                        .toArray();

        assertThrows(MailException.class, () -> new FileCipher(file).open(0, chunk));
    }

    @Test
    void theLastReleaseCanOpenTheChunksUntilTheUpgradeIsFinalized() {
        store.marks().lowerTo(Release.V0_7);
        StoredFile file = write(new byte[1]);
        byte[] chunk =
                store.blobs()
                        .getUnencrypted(FileCipher.blob(rows().getFirst().name()), 0)
                        .toArray();

        assertArrayEquals(new byte[1], new FileCipher(file).open(0, chunk));
    }

    @Test
    void deletesFilesThatExpiredOrBrokeOff() {
        StoredFile old = write(new byte[1]);
        byte[] piece = new byte[FileLimits.CHUNK_OCTETS];
        files.create(OWNER, "of a killed node").write(piece, 0, piece.length);
        List<Registry.Row> rows = rows();
        try (StoredFiles.Writer cancelled = files.create(OWNER, "cancelled")) {
            cancelled.write(piece, 0, piece.length);
        }
        assertEquals(rows, rows());

        clock.advance(FileLimits.AGE.plusSeconds(1));
        StoredFile young = write(new byte[1]);
        DirectorySlice.ALL.forEach(files::sweep);

        assertEquals(1, files.describe(young).size());
        assertThrows(MailException.class, () -> files.describe(old));
        assertEquals(2, rows.size());
        rows.forEach(it ->
                assertThrows(
                        MailException.class,
                        () -> store.blobs().getUnencrypted(FileCipher.blob(it.name()), 0)));
    }

    @Test
    void limitsTheFilesAndOctetsOfACaller() {
        int chunks = (int) (FileLimits.OCTETS / FileLimits.CHUNK_OCTETS) - 1;
        var rows = new Table<>(registry, FileSections.EARLIER_FILES.at(), ChunkedFiles.Row.class);
        assertTrue(
                rows.add(
                        "large",
                        new ChunkedFiles.Row(
                                OWNER.key(),
                                "large",
                                chunks,
                                Optional.empty(),
                                clock.instant(),
                                List.of(),
                                Optional.empty(),
                                Optional.empty())));
        assertTrue(
                new Table<>(registry, FileSections.OWNED.at(OWNER.key()), ChunkedFiles.Owned.class)
                        .add("list", new ChunkedFiles.Owned(List.of("large"))));
        assertEquals(
                MailError.TOO_BIG,
                assertThrows(
                                MailException.class,
                                () -> write(new byte[FileLimits.CHUNK_OCTETS + 1]))
                        .error());

        for (int i = 1; i < FileLimits.FILES; i++) {
            var _ = write(new byte[0]);
        }
        assertEquals(
                MailError.LIMIT,
                assertThrows(MailException.class, () -> write(new byte[0])).error());
    }

    @Test
    void clearsOnlyTheFilesOfTheCaller() {
        StoredFile own = write(new byte[1]);
        StoredFile other = files.create(Caller.OPERATOR, "other").finish();

        assertEquals(1, files.deleteAll(OWNER));

        assertThrows(MailException.class, () -> files.describe(own));
        assertEquals("other", files.describe(other).name());
    }

    @Test
    void filesOfTheLastReleaseAreFoundAndExpire() {
        StoredFile file = write(new byte[3]);
        Registry.Row row = rows().getFirst();
        var stored =
                new Table<>(
                                registry,
                                FileSections.FILES.at(row.section().substring("file/".length())),
                                ChunkedFiles.Row.class)
                        .find(row.name())
                        .orElseThrow();
        assertTrue(
                new Table<>(registry, FileSections.EARLIER_FILES.at(), ChunkedFiles.Row.class)
                                .add(row.name(), stored)
                        && registry.delete(row));

        assertEquals(3, files.describe(file).size());
        clock.advance(FileLimits.AGE.plusSeconds(1));
        DirectorySlice.ALL.forEach(files::sweep);
        assertEquals(List.of(), registry.list("file", "", 1));
    }

    private List<Registry.Row> rows() {
        return DirectorySlice.ALL.stream()
                .flatMap(it -> registry.list("file/" + it.index(), "", 9).stream())
                .toList();
    }

    private StoredFile write(byte[] octets) {
        try (StoredFiles.Writer writer = files.create(OWNER, "a.csv")) {
            writer.write(octets, 0, octets.length);
            return writer.finish();
        }
    }

    private static String text(Octets octets) {
        return new String(octets.toArray(), StandardCharsets.ISO_8859_1);
    }
}
