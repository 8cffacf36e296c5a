package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Outline;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Origin;

/**
 * Follows the logs of accounts, and must not miss certain entries. It is notified before each
 * commit that has one, and reads the entries later by {@link AccountOwners#follow}. Thread-safe.
 */
public interface LogReceiver {
    /** Wants no entry. */
    LogReceiver NONE =
            new LogReceiver() {
                @Override
                public boolean wants(AccountState before, Change change, Origin origin) {
                    return false;
                }

                @Override
                public void beforeCommit(AccountId account, ModSeq base) {}

                @Override
                public void afterCommit(AccountId account, Bookmark base) {}
            };

    /**
     * Whether it must not miss this change; never one that an {@link Outline} decides. Returns at
     * once.
     */
    boolean wants(AccountState before, Change change, Origin origin);

    /**
     * Records durably that a wanted entry may follow {@code base}. If this fails with {@code
     * UNAVAILABLE}, so does the commit.
     */
    void beforeCommit(AccountId account, ModSeq base);

    /** The commit has ended, with any outcome. Returns at once. */
    void afterCommit(AccountId account, Bookmark base);
}
