package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.Outline;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Origin;
import io.culver.model.UidSet;
import java.util.List;
import java.util.Optional;

/**
 * Follows the logs of accounts, and must not miss certain entries. It is notified before each
 * commit, and reads the entries later by {@link AccountOwners#follow}. Thread-safe.
 */
@FunctionalInterface
public interface LogReceiver {
    /** Wants no entry. */
    LogReceiver NONE = (_, _) -> (_, _) -> {};

    /**
     * An entry that is about to be committed. Its states may be those of an {@link Outline}.
     *
     * @param login the name of the user whose mail program requested it, who may be a guest
     * @param downloaded messages of the changed mailbox that this program has just downloaded whole
     */
    record Decided(
            AccountState before,
            Change change,
            Origin origin,
            AccountState after,
            Entry entry,
            Optional<CallOrigin.ConsoleUser> consoleUser,
            Optional<LoginName> login,
            UidSet downloaded) {}

    /**
     * Is called once a commit has ended, with any outcome. Its requests and the next commit wait
     * for it, so it may call the store only for rare changes.
     */
    interface Ended {
        /** Gets the account before the commit, and whether the commit is known to be appended. */
        void accept(Bookmark base, boolean isAppended);

        /** Is called first if the commit is known not to be in the log. */
        default void refused() {}
    }

    /**
     * If one of the entries is wanted, records durably that it may follow. If this fails with
     * {@code UNAVAILABLE}, so does the commit.
     */
    Ended beforeCommit(AccountId account, List<Decided> entries);

    /**
     * Sends what the receiver with this number waits for, if it is one of this object's. Does not
     * wait for that.
     */
    default void resume(AccountId account, int number) {}

    /** Can refuse one request, by throwing. The others of its commit go on. */
    default void check(AccountId account, Decided entry) {}
}
