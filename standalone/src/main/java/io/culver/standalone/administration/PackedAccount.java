package io.culver.standalone.administration;

import io.culver.file.DurableFiles;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.grpc.AccountPartBatches;
import io.culver.mailbox.move.AccountPart;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.mailbox.v1.AccountParts;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * A file with a whole account: a line that names the format, then each message of ReadAccount with
 * its length before it and a CRC-32C after it. The checksum covers the file up to there.
 */
public final class PackedAccount {
    private static final byte[] FORMAT =
            "Culver account, format 1\n".getBytes(StandardCharsets.US_ASCII);

    /** Messages are smaller, as gRPC has sent them. */
    private static final int MESSAGE_OCTETS_MAX = 32 << 20;

    private final Path file;

    public PackedAccount(Path file) {
        this.file = file;
    }

    /**
     * Writes the file, or replaces it once the new one is complete. Only its owner can read it, as
     * it has mail and passwords.
     *
     * @param account passes all messages to the consumer that it gets
     */
    public void write(Consumer<Consumer<AccountParts>> account) throws IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try (FileChannel channel = PrivateFiles.open(part)) {
            channel.truncate(0);
            var out =
                    new DataOutputStream(
                            new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 20));
            out.write(FORMAT);
            var crc = new CRC32C();
            account.accept(message -> write(message, crc, out));
            out.flush();
        } catch (UncheckedIOException e) {
            Files.deleteIfExists(part);
            throw e.getCause();
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(part);
            throw e;
        }
        DurableFiles.rename(part, file);
    }

    /**
     * As {@link #write}, for an account that this process reads from a store.
     *
     * @param progress receives all that is written
     */
    public void writeParts(Consumer<Consumer<AccountPart>> account, MessageCount progress)
            throws IOException {
        write(out -> {
            var batches = new AccountPartBatches(progress.andThen(out));
            account.accept(batches);
            batches.flush();
        });
    }

    private static void write(AccountParts message, CRC32C crc, DataOutputStream out) {
        byte[] octets = message.toByteArray();
        crc.update(octets);
        try {
            out.writeInt(octets.length);
            out.write(octets);
            out.writeInt((int) crc.getValue());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Passes on all messages. Fails with {@code CORRUPTION} if the file is damaged. */
    public void read(Consumer<AccountParts> consumer) throws IOException {
        try (var in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 20))) {
            if (!Arrays.equals(in.readNBytes(FORMAT.length), FORMAT)) {
                throw new MailException(
                        MailError.INVALID, file + " is no file of 'culver account pack'");
            }
            var crc = new CRC32C();
            while (!isAtEnd(in)) {
                consumer.accept(next(in, crc));
            }
        } catch (EOFException e) {
            throw new MailException(MailError.CORRUPTION, file + " is incomplete");
        }
    }

    private static boolean isAtEnd(DataInputStream in) throws IOException {
        in.mark(1);
        boolean isAtEnd = in.read() < 0;
        in.reset();
        return isAtEnd;
    }

    private AccountParts next(DataInputStream in, CRC32C crc) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MESSAGE_OCTETS_MAX) {
            throw damaged();
        }
        byte[] octets = new byte[length];
        in.readFully(octets);
        crc.update(octets);
        if (in.readInt() != (int) crc.getValue()) {
            throw damaged();
        }
        return AccountParts.parseFrom(octets);
    }

    private MailException damaged() {
        return new MailException(MailError.CORRUPTION, file + " is damaged");
    }
}
