package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of {@link BlobStore}. */
public abstract class BlobStoreContract {
    private final BlobId blob = new BlobId(UUID.randomUUID());

    protected abstract BlobStore blobs();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5_000, MailboxLimits.STORED_CHUNK_OCTETS})
    void returnsWhatWasStored(int size) {
        Octets octets = random(size);
        blobs().putUnencrypted(blob, 0, octets);
        assertEquals(octets, blobs().getUnencrypted(blob, 0));
    }

    @Test
    void refusesChunksThatAreTooLarge() {
        Octets tooLarge = random(MailboxLimits.STORED_CHUNK_OCTETS + 1);
        assertThrows(
                IllegalArgumentException.class, () -> blobs().putUnencrypted(blob, 0, tooLarge));
        assertMissing(0);
    }

    @Test
    void keepsManyChunksApart() {
        for (int chunk = 0; chunk < 200; chunk++) {
            blobs().putUnencrypted(blob, chunk, random(chunk));
        }
        for (int chunk = 0; chunk < 200; chunk++) {
            assertEquals(random(chunk), blobs().getUnencrypted(blob, chunk));
        }
    }

    @Test
    void puttingTheSameChunkAgainChangesNothing() {
        blobs().putUnencrypted(blob, 3, random(30));
        blobs().putUnencrypted(blob, 3, random(30));
        assertEquals(random(30), blobs().getUnencrypted(blob, 3));
    }

    @Test
    void aMissingChunkIsNoSuchMessage() {
        blobs().putUnencrypted(blob, 0, random(10));
        assertMissing(1);
        assertMissing(64);
    }

    @Test
    void returnsTheFirstChunksOfExistingBlobs() {
        List<BlobId> many = Stream.generate(() -> new BlobId(UUID.randomUUID())).limit(20).toList();
        Map<BlobId, Octets> beginnings = new HashMap<>();
        for (BlobId one : many) {
            blobs().putUnencrypted(one, 0, random(beginnings.size()));
            blobs().putUnencrypted(one, 1, random(100));
            beginnings.put(one, random(beginnings.size()));
        }
        blobs().putUnencrypted(blob, 1, random(100));
        List<BlobId> asked = Stream.concat(Stream.of(blob), many.stream()).toList();
        assertEquals(beginnings, beginningsOf(asked));
        assertEquals(Map.of(), beginningsOf(List.of()));
    }

    private Map<BlobId, Octets> beginningsOf(List<BlobId> asked) {
        Map<EmailId, Blob> messages = new HashMap<>();
        asked.forEach(it ->
                messages.put(
                        new EmailId(messages.size() + 1L), new Blob(it, new DataSize(1 << 20))));
        return blobs().beginnings(new AccountId(UUID.randomUUID()), messages);
    }

    @Test
    void deletesTheFirstChunksOnly() {
        BlobId other = new BlobId(UUID.randomUUID());
        blobs().putUnencrypted(other, 0, random(5));
        for (int chunk : new int[] {0, 63, 64, 69, 70}) {
            blobs().putUnencrypted(blob, chunk, random(10));
        }
        blobs().delete(blob, 70);
        for (int chunk : new int[] {0, 63, 64, 69}) {
            assertMissing(chunk);
        }
        assertEquals(random(10), blobs().getUnencrypted(blob, 70));
        assertEquals(random(5), blobs().getUnencrypted(other, 0));
    }

    @Test
    void deletingMissingChunksSucceeds() {
        blobs().delete(blob, 100);
        blobs().delete(blob, 0);
    }

    private void assertMissing(int chunk) {
        var refusal = assertThrows(MailException.class, () -> blobs().getUnencrypted(blob, chunk));
        assertEquals(MailError.NO_SUCH_MESSAGE, refusal.error());
    }

    private static Octets random(int size) {
        byte[] bytes = new byte[size];
        new SplittableRandom(size).nextBytes(bytes);
        return Octets.wrap(bytes);
    }
}
