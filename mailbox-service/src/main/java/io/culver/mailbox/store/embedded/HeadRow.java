package io.culver.mailbox.store.embedded;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.storage.embedded.RowKeys;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The encoding of a head: {@code crc seq floor has-commit [commit hash] has-checkpoint [seq root]
 * [status]}. Sequence numbers have eight octets; the CRC-32C covers everything after itself. The
 * status is left out if the log is open.
 */
final class HeadRow {
    private static final int BYTES_MAX = 4 + 8 + 8 + 1 + 16 + 16 + 1 + 8 + 16 + 1;
    private static final int CRC_BYTES = 4;

    private HeadRow() {}

    static byte[] encode(Head head) {
        ByteBuffer row = ByteBuffer.allocate(BYTES_MAX);
        row.position(CRC_BYTES);
        row.putLong(head.seq().value()).putLong(head.floor().value());
        row.put(presence(head.commit()));
        head.commit().ifPresent(commit -> RowKeys.put(row, commit.value()));
        head.hash().ifPresent(hash -> RowKeys.put(row, hash.value()));
        row.put(presence(head.checkpoint()));
        head.checkpoint()
                .ifPresent(checkpoint ->
                        RowKeys.put(
                                row.putLong(checkpoint.seq().value()), checkpoint.root().value()));
        if (head.status() != Head.Status.OPEN) {
            row.put(head.status().number());
        }
        byte[] encoded = new byte[row.position()];
        row.flip().putInt(0, crc(row)).get(encoded);
        return encoded;
    }

    /** Decodes a head. Fails with {@code CORRUPTION} if it is damaged. */
    static Head decode(byte[] encoded) {
        ByteBuffer row = ByteBuffer.wrap(encoded);
        if (row.remaining() < CRC_BYTES || row.getInt() != crc(row.rewind())) {
            throw new MailException(
                    MailError.CORRUPTION, "The head of the account's log is damaged");
        }
        row.position(CRC_BYTES);
        ModSeq seq = new ModSeq(row.getLong());
        ModSeq floor = new ModSeq(row.getLong());
        Optional<CommitId> commit =
                row.get() == 0 ? Optional.empty() : Optional.of(new CommitId(RowKeys.uuid(row)));
        Optional<EntryHash> hash = commit.map(_ -> new EntryHash(RowKeys.uuid(row)));
        Optional<Checkpoint> checkpoint =
                row.get() == 0
                        ? Optional.empty()
                        : Optional.of(
                                new Checkpoint(
                                        new ModSeq(row.getLong()),
                                        new ObjectId(RowKeys.uuid(row))));
        Head.Status status = row.hasRemaining() ? Head.Status.of(row.get()) : Head.Status.OPEN;
        return new Head(seq, commit, hash, checkpoint, floor, status);
    }

    private static int crc(ByteBuffer row) {
        CRC32C crc = new CRC32C();
        crc.update(row.slice(CRC_BYTES, row.limit() - CRC_BYTES));
        return (int) crc.getValue();
    }

    private static byte presence(Optional<?> value) {
        return (byte) (value.isPresent() ? 1 : 0);
    }
}
