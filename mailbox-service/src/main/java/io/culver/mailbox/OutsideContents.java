package io.culver.mailbox;

import io.culver.mailbox.owner.ContentDeleter;
import io.culver.mailbox.search.LargeFiles;
import io.culver.mailbox.store.Store;

/** Keeps some contents outside the store, as a bucket keeps old mail. */
public interface OutsideContents {
    /** The store, which also reads the contents that are outside. */
    Store store();

    /** A deleter that deletes the rows, and ends the copies outside. */
    ContentDeleter deleting(ContentDeleter rows);

    /** Where the large files of search indexes are kept. */
    LargeFiles files();
}
