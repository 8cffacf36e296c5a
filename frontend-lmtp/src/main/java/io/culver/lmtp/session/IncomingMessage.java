package io.culver.lmtp.session;

import io.culver.file.FailedWrites;
import io.culver.file.FileHandles;
import io.culver.file.HandleShare;
import io.culver.file.TemporaryDirectory;
import io.culver.file.TemporaryFile;
import io.culver.file.Volume;
import io.culver.lmtp.limits.LmtpLimits;
import io.culver.lmtp.protocol.RefusedException;
import io.culver.lmtp.protocol.Reply;
import io.culver.lmtp.store.Content;
import io.culver.model.DataSize;
import io.culver.model.Network;
import io.culver.model.Sha256;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.memory.TransferMemory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The message of a transaction. Deliveries need its size before its octets, so it is kept as a
 * whole: the beginning in memory, the rest in a file without a name.
 */
final class IncomingMessage implements Content, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(IncomingMessage.class);

    /** A delivery can outlast its connection, so the handles of files are counted apart. */
    private static final HandleShare HANDLES = FileHandles.OF_THIS_PROCESS.spools();

    private static final Reply NO_MEMORY =
            new Reply(452, "4.3.1", "Too many messages at once; retry in 10 seconds");

    private final TemporaryDirectory directory;
    private final FailedWrites failures;
    private final TransferClient client;
    private final Lease lease;
    private final DataSize max;
    private final MessageDigest digest = Sha256.create();
    private volatile ByteArrayOutputStream first = new ByteArrayOutputStream();
    private byte[] beginning = new byte[0];
    private @Nullable TemporaryFile file;
    private long size;
    private long roomCheckedUpTo;
    private Optional<Reply> refusal = Optional.empty();

    /**
     * @param directory where the file is created
     * @param sender is charged for the memory, as the recipients have not asked for the message
     * @param max the largest message that is accepted
     */
    IncomingMessage(
            TemporaryDirectory directory,
            FailedWrites failures,
            TransferMemory memory,
            Network sender,
            DataSize max) {
        this.failures = failures;
        this.directory = directory;
        this.max = max;
        client = new TransferClient(memory, sender, () -> first = new ByteArrayOutputStream());
        lease = client.lease();
        client.beginWait();
    }

    /** Adds octets. Once the message is refused, they are dropped and {@link #end} fails. */
    void write(byte[] octets, int count) {
        endWait();
        client.count(count);
        keep(octets, count);
        client.beginWait();
    }

    private void endWait() {
        if (!client.endWait()) {
            refuse(NO_MEMORY);
        }
    }

    private void keep(byte[] octets, int count) {
        size += count;
        if (size > max.octets()) {
            refuse(new Reply(552, "5.3.4", "The message is larger than " + max.octets()));
        }
        if (refusal.isPresent()) {
            return;
        }
        digest.update(octets, 0, count);
        int inMemory = Math.min(count, LmtpLimits.IN_MEMORY - first.size());
        if (!lease.hold(2L * (first.size() + inMemory))) { // the buffer doubles as it grows
            refuse(NO_MEMORY);
            return;
        }
        first.write(octets, 0, inMemory);
        if (inMemory < count) {
            writeToFile(octets, inMemory, count - inMemory);
        }
    }

    private void writeToFile(byte[] octets, int offset, int length) {
        try {
            if (size >= roomCheckedUpTo) {
                requireRoom();
            }
            TemporaryFile target = file;
            if (target == null) {
                target = openFile();
                file = target;
            }
            target.write(octets, offset, length);
        } catch (IOException e) {
            failures.note();
            log.atWarn()
                    .addKeyValue("directory", directory.path())
                    .addKeyValue("reason", e.toString())
                    .log("Message not accepted, as it cannot be written; the MTA sends it again");
            refuse(new Reply(452, "4.3.1", "Insufficient storage; try again later"));
        }
    }

    private TemporaryFile openFile() throws IOException {
        if (!HANDLES.tryTake()) {
            throw new IOException("too many large messages at once for the limit of open files");
        }
        try {
            return directory.open();
        } catch (IOException | RuntimeException e) {
            HANDLES.release();
            throw e;
        }
    }

    /** The store may be on the same disk. */
    private void requireRoom() throws IOException {
        if (!Volume.of(directory.path()).hasRoomBesideStore()) {
            throw new IOException("the disk is full, except for its reserve");
        }
        roomCheckedUpTo = size + LmtpLimits.IN_MEMORY;
    }

    private void refuse(Reply reply) {
        refusal = Optional.of(refusal.orElse(reply));
        first = new ByteArrayOutputStream();
        close();
    }

    /**
     * Ends the message, and returns its SHA-256. Fails with {@link RefusedException} if the message
     * was too large or could not be kept.
     */
    byte[] end() {
        endWait();
        refusal.ifPresent(reply -> {
            throw new RefusedException(reply);
        });
        beginning = first.toByteArray();
        first = new ByteArrayOutputStream();
        lease.hold(beginning.length);
        return digest.digest();
    }

    /** The first octets, up to {@link LmtpLimits#IN_MEMORY}. */
    byte[] beginning() {
        return beginning;
    }

    @Override
    public DataSize size() {
        return new DataSize(size);
    }

    @Override
    public void read(Consumer<byte[]> piece) {
        if (beginning.length > 0) {
            piece.accept(beginning);
        }
        TemporaryFile source = file;
        if (source == null) {
            return;
        }
        try {
            long at = 0;
            long end = size - beginning.length;
            while (at < end) {
                ByteBuffer next = ByteBuffer.allocate((int) Math.min(LmtpLimits.PIECE, end - at));
                while (next.hasRemaining()) {
                    if (source.read(next, at + next.position()) < 0) {
                        throw new IOException("the file of a message is too short");
                    }
                }
                piece.accept(next.array());
                at += next.capacity();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public InputStream open() {
        var inMemory = new ByteArrayInputStream(beginning);
        TemporaryFile rest = file;
        return rest == null
                ? inMemory
                : new SequenceInputStream(inMemory, Channels.newInputStream(rest.reader()));
    }

    @Override
    public void close() {
        client.close();
        TemporaryFile open = file;
        file = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                log.atDebug().setCause(e).log("File of a message not closed");
            }
            HANDLES.release();
        }
    }
}
