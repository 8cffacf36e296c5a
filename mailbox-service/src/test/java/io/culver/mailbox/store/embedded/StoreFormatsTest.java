package io.culver.mailbox.store.embedded;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Release;
import io.culver.model.Span;
import io.culver.storage.embedded.EmbeddedConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store of format 2 keeps its format until it is upgraded, and has all its mail afterwards. */
class StoreFormatsTest {
    private static final int MESSAGES = 100;
    private static final String SECOND = "culver-store 2\n";

    private final AccountId account = new AccountId(UUID.randomUUID());
    private final SequencedMap<EmailId, Blob> contents = new LinkedHashMap<>();
    @TempDir private Path folder;
    private Path directory;

    /** Format 2 has small messages among the chunks, by their blob ids. */
    @BeforeEach
    void fillAStoreOfTheSecondFormat() throws IOException {
        directory = Files.createDirectory(folder.resolve("store"));
        Files.writeString(directory.resolve("FORMAT"), SECOND);
        try (Store store = open()) {
            add(store, false);
        }
    }

    @Test
    void readingAndABackupSetNoMark() throws IOException {
        try (Store store = open()) {
            assertHasAll(store);
            store.backup().writeTo(folder.resolve("backup"));
        }
        assertEquals(SECOND, formatOf(directory));
        assertEquals(SECOND, formatOf(folder.resolve("backup")));
    }

    @Test
    void readsTheRowsOfBothFormatsAfterAnUpgrade() throws IOException {
        try (Store store = open()) {
            store.marks().raiseTo(Release.V0_7);
            add(store, true);
        }
        assertEquals("culver-store 35\n", formatOf(directory));

        try (Store store = open()) {
            assertEquals(MESSAGES, foundByBlobIds(store));
            assertHasAll(store);
        }
    }

    /** Release 0.7 reads the numbers up to 65. */
    @Test
    void theMarkOfAReleaseKeepsTheOthersAndGoesIntoBackups() throws IOException {
        try (Store store = open()) {
            store.marks().markAsSite();
            store.marks().raiseTo(Release.V0_8);
            store.marks().raiseTo(Release.V0_7);
            assertEquals(Release.V0_8, store.marks().release());
            store.backup().writeTo(folder.resolve("backup"));

            store.marks().lowerTo(Release.V0_7);
            assertEquals(Release.V0_7, store.marks().release());
        }
        assertEquals("culver-store 8039\n", formatOf(folder.resolve("backup")));
        assertEquals("culver-store 39\n", formatOf(directory));
    }

    /** An empty file is written again with the second format. */
    @Test
    void readsNewRowsWhateverTheFileSays() throws IOException {
        try (Store store = open()) {
            add(store, true);
        }
        Files.writeString(directory.resolve("FORMAT"), "");

        try (Store store = open()) {
            assertHasAll(store);
        }
    }

    private static String formatOf(Path store) throws IOException {
        return Files.readString(store.resolve("FORMAT"));
    }

    private Store open() {
        var memory = DataSize.ofMebibytes(8);
        return EmbeddedStore.open(new EmbeddedConfig(directory, memory, memory, Duration.ZERO));
    }

    /** Adds one message by itself, and the others together. */
    private void add(Store store, boolean isByEmailId) {
        List<NewContent> added = new ArrayList<>();
        for (int i = 0; i < MESSAGES; i++) {
            var email = new EmailId(contents.size() + 1);
            byte[] octets = octets(email);
            BlobId blob = ContentBlob.of(account, email);
            var writer =
                    new ContentWriter(
                            store.blobs(),
                            account,
                            new PendingWrites(Runnable::run),
                            blob,
                            new DataSize(octets.length),
                            isByEmailId);
            writer.write(ByteBuffer.wrap(octets));
            added.add(new NewContent(email, writer.finish(), writer.whole()));
            contents.put(email, new Blob(blob, new DataSize(octets.length)));
        }
        store.messages().put(account, added.removeFirst());
        store.messages().putAll(account, added, false);
    }

    private static byte[] octets(EmailId email) {
        return ("Subject: number " + email.value() + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private int foundByBlobIds(Store store) {
        // No message of this other account is beside a meta.
        return store.blobs().beginnings(new AccountId(new UUID(7, 7)), contents).size();
    }

    private void assertHasAll(Store store) {
        var reader = new BlobReader(store.blobs(), account);
        reader.expect(contents);
        contents.forEach((email, blob) ->
                reader.read(
                        email,
                        blob,
                        new Span(0, blob.size().octets()),
                        (piece, _) -> assertArrayEquals(octets(email), piece.toArray())));
        MetaPage page =
                store.messages().get(account, List.copyOf(contents.keySet()), StoredMeta.OVERVIEW);
        assertEquals(contents.keySet(), page.found().keySet());
    }
}
