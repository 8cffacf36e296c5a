package io.culver.mailbox.ingest;

import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.mime.MessageReader;
import io.culver.mime.ParsedMessage;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.model.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Stores a message while it is being received: writes each chunk as it fills, and parses the
 * message in the same pass. Buffers only a few chunks, whatever the size of the message.
 */
public final class ContentWriter {
    private final BlobStore blobs;
    private final AccountId account;
    private final PendingWrites writes;
    private final BlobId blob;
    private final long announced;
    private final byte[] chunk;
    private final MessageReader reader = new MessageReader();
    private final MessageDigest sha256 = Sha256.create();
    private final boolean isKeptWhole;
    private Optional<Octets> whole = Optional.empty();
    private long received;
    private int filled;
    private int written;

    /**
     * Prepares for the first octet. Fails with {@code INVALID} for an empty message, {@code
     * TOO_BIG} for one larger than {@link MailboxLimits#MESSAGE_SIZE}.
     *
     * @param writes runs the writes; the caller waits for them
     * @param blob unused id for the octets
     * @param size of the message, which must be exact
     * @param isKeptWhole whether the caller stores the octets, which must fit into one chunk
     */
    public ContentWriter(
            BlobStore blobs,
            AccountId account,
            PendingWrites writes,
            BlobId blob,
            DataSize size,
            boolean isKeptWhole) {
        if (size.octets() == 0) {
            throw new MailException(MailError.INVALID, "The message is empty");
        }
        if (size.compareTo(MailboxLimits.MESSAGE_SIZE) > 0) {
            throw MailboxLimit.MESSAGE_SIZE.refusal();
        }
        this.blobs = blobs;
        this.account = account;
        this.writes = writes;
        this.blob = blob;
        this.announced = size.octets();
        this.isKeptWhole = isKeptWhole;
        this.chunk = new byte[(int) Math.min(announced, MailboxLimits.CHUNK_OCTETS)];
    }

    /** Whether chunks are stored before the whole message has arrived. */
    public boolean isInPieces() {
        return announced > chunk.length;
    }

    /**
     * A preliminary meta, to be stored before the first chunk and replaced by that of {@link
     * #finish}: so the chunks can be found and deleted if the upload is interrupted.
     */
    public MessageMeta claim() {
        return meta(new MessageReader().finish(), new DataSize(announced), Sha256.create());
    }

    /** Accepts the next octets. Fails with {@code INVALID} if there are more than announced. */
    public void write(ByteBuffer octets) {
        if (octets.remaining() > announced - received) {
            throw new MailException(MailError.INVALID, "More octets than were announced");
        }
        while (octets.hasRemaining()) {
            int count = Math.min(octets.remaining(), chunk.length - filled);
            octets.get(chunk, filled, count);
            reader.accept(chunk, filled, count);
            sha256.update(chunk, filled, count);
            filled += count;
            received += count;
            if (filled == chunk.length) {
                flush();
            }
        }
    }

    /**
     * Writes the last chunk and returns the meta. Fails with {@code INVALID} if octets are missing.
     * Must be called once.
     */
    public MessageMeta finish() {
        if (received < announced) {
            throw new MailException(MailError.INVALID, "Fewer octets than were announced");
        }
        if (filled > 0) {
            flush();
        }
        ParsedMessage message = reader.finish();
        return meta(message, message.size(), sha256);
    }

    private MessageMeta meta(ParsedMessage message, DataSize size, MessageDigest digest) {
        return new MessageMeta(
                blob,
                size,
                HexFormat.of().formatHex(digest.digest()),
                message.envelope(),
                message.structure(),
                message.header(),
                message.sentDate(),
                message.preview());
    }

    /** The only chunk of a message that is kept whole, once it is finished. */
    public Optional<Octets> whole() {
        return whole;
    }

    private void flush() {
        int index = written++;
        Octets encoded =
                isKeptWhole
                        ? ChunkFormat.encodePlain(blob, index, chunk, filled)
                        : ChunkFormat.encodeFor(blobs, blob, index, chunk, filled);
        if (isKeptWhole) {
            whole = Optional.of(encoded);
        } else {
            writes.begin(() -> blobs.put(account, blob, index, encoded));
        }
        filled = 0;
    }

    /** The chunks that may have been stored so far. */
    public StoredChunks stored() {
        return new StoredChunks(blob, written);
    }
}
