package io.culver.node.feature.bucket.move;

import io.culver.model.AccountId;
import io.culver.model.EmailId;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;

/** What moving needs of the rest of the service. */
public interface MoverPorts {
    /** Fails with {@code NO_SUCH_ACCOUNT} if the account is deleted, or follows another server. */
    ContentAges contentAges(AccountId account);

    /**
     * Waits until the search index has all mail of the account, so that searches need no bucket.
     * Can fail with {@code UNAVAILABLE}.
     */
    void awaitIndex(AccountId account);

    /** Fails with {@code UNAVAILABLE} if no search node responds. Does not wait for an index. */
    default void requireSearch(AccountId account) {}

    /**
     * Fails with {@code UNAVAILABLE} while a mailbox node runs that would take mail in a bucket for
     * expunged.
     */
    void requireReadersEverywhere();

    /** Whether the store was not served at some moment of this time, as far as it knows. */
    boolean hadOutageWithin(Duration time);

    /** The blobs that the account's index manifest names. */
    Set<UUID> indexFiles(AccountId account);

    /** Reports a content that cannot be read. */
    void damaged(AccountId account, EmailId email);
}
