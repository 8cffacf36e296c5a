package io.culver.search.index;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import java.io.IOException;
import java.util.Optional;
import org.apache.lucene.store.Directory;

/** Provides indexes of accounts that have none on this disk. */
public interface IndexSource {
    /** Provides no index. */
    IndexSource NONE = (_, _, _) -> Optional.empty();

    /**
     * Downloads an account's index into an empty directory. The caller has to verify it.
     *
     * @return absent if there is none; the directory is still empty then
     * @throws IOException if the disk fails
     * @throws io.culver.model.MailException UNAVAILABLE if the source does not respond
     */
    Optional<Fetched> fetch(AccountId account, Directory into, Room room) throws IOException;

    /** Frees disk space for a download. */
    interface Room {
        void make(DataSize wanted) throws IOException;
    }

    /** A downloaded index. */
    interface Fetched {
        /** Marks the index as unusable, so that it is not downloaded again. Does not block. */
        void discard();
    }
}
