package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.ingest.Beginnings;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.model.Span;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What {@link MessageStore} and {@link BlobStore} promise together: whichever of them keeps the
 * octets of a message, readers find them.
 */
public abstract class ContentsContract {
    private static final List<Integer> SIZES =
            List.of(1, 2_000, 2_001, 16_384, 16_385, 50_000, MailboxLimits.CHUNK_OCTETS, 300_000);

    private final AccountId account = new AccountId(UUID.randomUUID());
    private final SequencedMap<EmailId, Blob> contents = new LinkedHashMap<>();

    protected abstract Store store();

    /** The store from which contents are read, such as that of another node. */
    protected Store reader() {
        return store();
    }

    @BeforeEach
    void writeMessages() {
        for (int i = 0; i < SIZES.size(); i++) {
            // in two of Cassandra's partitions
            store().messages().put(account, write(new EmailId(i + 250), SIZES.get(i)));
        }
        store().messages()
                .putAll(
                        account,
                        IntStream.range(500, 520)
                                .mapToObj(id -> write(new EmailId(id), id == 510 ? 40_000 : id))
                                .toList(),
                        false);
    }

    /** As an upload does. */
    private NewContent write(EmailId email, int size) {
        var writes = new PendingWrites(Runnable::run);
        var content =
                new ContentWriter(
                        store().blobs(),
                        account,
                        writes,
                        ContentBlob.of(account, email),
                        new DataSize(size),
                        store().messages().keepsOctets(new DataSize(size)));
        content.write(ByteBuffer.wrap(octets(size)));
        MessageMeta meta = content.finish();
        writes.throwFailure();
        contents.put(email, Blob.of(meta));
        return new NewContent(email, meta, content.whole());
    }

    private static byte[] octets(int size) {
        byte[] octets = new byte[size];
        new SplittableRandom(size).nextBytes(octets);
        return octets;
    }

    private static int size(Blob blob) {
        return Math.toIntExact(blob.size().octets());
    }

    private static byte[] read(BlobReader from, EmailId email, Blob blob) {
        var octets = new ByteArrayOutputStream();
        from.read(
                email,
                blob,
                new Span(0, blob.size().octets()),
                (piece, _) -> octets.writeBytes(piece.toArray()));
        return octets.toByteArray();
    }

    @Test
    void readsAllMessages() {
        var from = new BlobReader(reader().blobs(), account);
        from.expect(contents);
        contents.forEach(
                (email, blob) -> assertArrayEquals(octets(size(blob)), read(from, email, blob)));
        for (EmailId email : contents.keySet()) {
            MetaPage page = reader().messages().get(account, List.of(email));
            assertEquals(Set.of(email), page.found().keySet());
        }
    }

    @Test
    void findsMessagesOfUnknownSize() {
        for (long guess : new long[] {1, 1_000_000}) {
            contents.forEach((email, blob) -> {
                var from = new BlobReader(reader().blobs(), account);
                var guessed = new Blob(blob.id(), new DataSize(guess));
                SequencedMap<EmailId, Blob> next = new LinkedHashMap<>(Map.of(email, guessed));
                from.use(Beginnings.fetch(reader().blobs(), account, next, 1));
                Optional<Blob> found = from.readSingleChunk(email);
                boolean hasSingleChunk = size(blob) < MailboxLimits.CHUNK_OCTETS;
                assertEquals(hasSingleChunk ? Optional.of(blob) : Optional.empty(), found);
            });
        }
    }

    @Test
    void deletesTheOctetsWithoutTheMetaAndTakesThemBack() {
        Map<BlobId, Octets> first = store().blobs().uncached().beginnings(account, contents);
        store().blobs().deleteOctets(account, contents);
        assertEquals(Map.of(), store().blobs().beginnings(account, contents));
        Blob large = Objects.requireNonNull(contents.get(new EmailId(257)));
        assertThrows(MailException.class, () -> store().blobs().getUnencrypted(large.id(), 2));
        contents.keySet()
                .forEach(it ->
                        assertEquals(
                                Set.of(it),
                                reader().messages().get(account, List.of(it)).found().keySet()));
        first.forEach((blob, chunk) -> store().blobs().putUnencrypted(blob, 0, chunk));
        assertEquals(contents.size(), first.size());
        assertEquals(first, reader().blobs().uncached().beginnings(account, contents));
    }

    @Test
    void deletesTheOctetsWithTheMeta() {
        contents.forEach((email, blob) -> {
            store().blobs().delete(blob.id(), 3);
            store().messages().delete(account, email);
        });
        assertEquals(Map.of(), reader().blobs().beginnings(account, contents));
        for (EmailId email : contents.keySet()) {
            assertTrue(reader().messages().get(account, List.of(email)).found().isEmpty());
        }
    }
}
