package io.culver.mailbox.search;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.Octets;
import io.culver.model.Span;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The files of index copies that are in a bucket. They are collected some weeks after their
 * manifest has dropped them, unless the account loses mail before. Methods fail with {@code
 * UNAVAILABLE} if the bucket cannot be used.
 */
public interface LargeFiles {
    /** Whether a new file of this size goes here. */
    boolean takes(DataSize size);

    /** Writes a piece that begins at a multiple of {@link MailboxLimits#INDEX_PIECE}. */
    void write(AccountId account, BlobId blob, long offset, Octets piece);

    /**
     * Passes the chunks that begin within a range to the sink. Fails with {@code NO_SUCH_MESSAGE}
     * if one is lost or damaged.
     */
    void read(AccountId account, BlobId blob, DataSize size, Span range, Consumer<Octets> sink);

    /**
     * Deletes the account's files that its manifest has dropped.
     *
     * @param named the blobs that are needed; read after the files are listed, so that new ones
     *     stay
     * @return false if the bucket cannot be used, which raises its alarm, or if another copy of the
     *     store may need the files
     */
    boolean deleteOthers(AccountId account, Supplier<List<BlobId>> named);
}
