package io.culver.search.copy;

import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.Octets;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Stores copies of indexes; implemented by the mailbox service, which alone has a store. An upload
 * names the version that it replaces, and is refused if the copy has changed since. All methods
 * throw {@link io.culver.model.MailException} UNAVAILABLE if the store does not respond.
 */
public interface CopyStore {
    /** Returns an account's copy and version. */
    Found find(AccountId account);

    /** Reserves blobs for files of these sizes. Absent if the version has changed. */
    Optional<Plan> plan(AccountId account, Optional<UUID> version, List<DataSize> sizes);

    /**
     * Writes a piece of a reserved blob. All pieces but the last have {@link
     * io.culver.search.limits.SearchLimits#COPY_PIECE} octets.
     */
    void write(AccountId account, BlobId blob, long offset, Octets piece);

    /**
     * Replaces the account's copy and returns its new version; absent if the version has changed.
     */
    Optional<UUID> install(AccountId account, UUID version, IndexCopy copy);

    /**
     * Passes a file's octets to the sink, in order.
     *
     * @throws io.culver.model.MailException NO_SUCH_MESSAGE if the file was deleted, CORRUPTION if
     *     it is damaged
     */
    void read(AccountId account, BlobId blob, DataSize size, Sink sink) throws IOException;

    /**
     * Reads the chunk of a file at a multiple of {@link
     * io.culver.search.limits.SearchLimits#COPY_CHUNK}. Fails like {@link #read}.
     */
    Octets readChunk(AccountId account, BlobId blob, DataSize size, long offset);

    /**
     * Deletes an account's copy. If a version is given, deletes the copy only if it has this
     * version.
     */
    void drop(AccountId account, Optional<UUID> version);

    /**
     * An account's copy.
     *
     * @param version absent if the account never had one
     */
    record Found(Optional<UUID> version, Optional<IndexCopy> copy) {}

    /** The reserved blobs, and the version that {@link #install} has to name. */
    record Plan(UUID version, List<BlobId> blobs) {
        public Plan {
            blobs = List.copyOf(blobs);
        }
    }

    /** Receives the pieces of a file. */
    interface Sink {
        void accept(Octets piece) throws IOException;
    }
}
