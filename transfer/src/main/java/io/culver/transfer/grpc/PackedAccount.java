package io.culver.transfer.grpc;

import io.culver.file.DurableFiles;
import io.culver.file.PrivateFiles;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.mailbox.v1.AccountBeginning;
import io.culver.proto.mailbox.v1.AccountParts;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * A file with a whole account: a line that names the format, then each message of ReadAccount with
 * its length before it and a CRC-32C after it. The checksum covers the file up to there.
 */
public final class PackedAccount {
    private static final byte[] FORMAT =
            "Culver account, format 1\n".getBytes(StandardCharsets.US_ASCII);

    /** For an account whose beginning has a mark after 0.7. That release refuses only this line. */
    private static final byte[] MARKED_FORMAT =
            "Culver account, format 2\n".getBytes(StandardCharsets.US_ASCII);

    /** Messages are smaller, as gRPC has sent them. */
    private static final int MESSAGE_OCTETS_MAX = 32 << 20;

    private PackedAccount() {}

    /** Writes a packed account to a stream, and does not close it. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Writes the file, or replaces it once the new one is complete. Only its owner can read it, as
     * it has mail and passwords.
     */
    public static void writeFile(Path file, Content content) throws IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try (FileChannel channel = PrivateFiles.open(part)) {
            // The part is gone if its writer has ended since it was opened here.
            if (!lock(channel) || Files.notExists(part)) {
                throw new MailException(MailError.CANNOT, "another command is writing " + file);
            }
            try {
                channel.truncate(0);
                content.writeTo(Channels.newOutputStream(channel));
                // Syncing by another channel would release the lock before the renaming.
                channel.force(true);
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException | RuntimeException e) {
                Files.deleteIfExists(part);
                throw e;
            }
        }
        DurableFiles.syncName(file);
    }

    /** Returns false if somebody else has the lock. */
    private static boolean lock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        } catch (IOException _) {
            return true; // some network file systems have no locks
        }
    }

    /**
     * Writes an account.
     *
     * @param progress gets the number of messages so far
     * @param account passes all parts to the consumer that it gets
     */
    public static void write(
            OutputStream to, LongConsumer progress, Consumer<Consumer<AccountParts>> account)
            throws IOException {
        var out = new DataOutputStream(new BufferedOutputStream(to, 1 << 20));

        var crc = new CRC32C();
        try {
            account.accept(new MessageCount(progress).andThen(message -> write(message, crc, out)));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        out.flush();
    }

    private static void write(AccountParts message, CRC32C crc, DataOutputStream out) {
        byte[] octets = message.toByteArray();
        crc.update(octets);
        try {
            if (message.hasBeginning()) {
                out.write(
                        Release.ofMark(message.getBeginning().getMark()) == Release.V0_7
                                ? FORMAT
                                : MARKED_FORMAT);
            }
            out.writeInt(octets.length);
            out.write(octets);
            out.writeInt((int) crc.getValue());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The account in a file. */
    public record Owner(AccountId id, LoginName login) {}

    /** Reads only the beginning. Fails as {@link #read}. */
    public static Owner owner(InputStream from, String file) throws IOException {
        AccountBeginning first = beginning(from, file);
        return new Owner(
                IdCodec.accountId(first.getAccountId()), NameCodec.loginName(first.getNames(0)));
    }

    static AccountBeginning beginning(InputStream from, String file) throws IOException {
        List<AccountBeginning> first = new ArrayList<>();
        read(from, file, 1, it -> first.add(it.getBeginning()));
        if (first.isEmpty() || first.getFirst().getNamesCount() == 0) {
            throw damaged(file);
        }
        return first.getFirst();
    }

    /**
     * Passes on the first {@code count} parts. Fails with {@code CORRUPTION} if the file is
     * damaged.
     *
     * @param file its name, for errors
     */
    static void read(InputStream from, String file, long count, Consumer<AccountParts> consumer)
            throws IOException {
        var in = new DataInputStream(new BufferedInputStream(from, 1 << 20));
        byte[] line = in.readNBytes(FORMAT.length);
        if (!Arrays.equals(line, FORMAT) && !Arrays.equals(line, MARKED_FORMAT)) {
            throw new MailException(
                    MailError.INVALID, file + " is no file of 'culver account pack'");
        }
        var crc = new CRC32C();
        try {
            for (long i = 0; i < count && !isAtEnd(in); i++) {
                consumer.accept(next(in, crc, file));
            }
        } catch (EOFException _) {
            throw new MailException(MailError.CORRUPTION, file + " is incomplete");
        }
    }

    private static boolean isAtEnd(DataInputStream in) throws IOException {
        in.mark(1);
        boolean isAtEnd = in.read() < 0;
        in.reset();
        return isAtEnd;
    }

    private static AccountParts next(DataInputStream in, CRC32C crc, String file)
            throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MESSAGE_OCTETS_MAX) {
            throw damaged(file);
        }
        byte[] octets = new byte[length];
        in.readFully(octets);
        crc.update(octets);
        if (in.readInt() != (int) crc.getValue()) {
            throw damaged(file);
        }
        return AccountParts.parseFrom(octets);
    }

    private static MailException damaged(String file) {
        return new MailException(MailError.CORRUPTION, file + " is damaged");
    }
}
