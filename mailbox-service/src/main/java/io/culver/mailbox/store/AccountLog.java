package io.culver.mailbox.store;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The log of each account. An entry's sequence number is the mod-sequence of everything that it
 * changes; the numbers ascend by one from 1, except at a {@link #restart}. All methods but {@link
 * #create}, {@link #head}, {@link #outlinedHead}, {@link #putOutline} and {@link #delete} fail with
 * {@code NO_SUCH_ACCOUNT} if the log does not exist.
 */
public interface AccountLog {
    /**
     * Creates an account's log, perhaps without its first entries; does nothing if it exists.
     *
     * @param beginning {@link Head#EMPTY}, or names the last of the missing entries; without a
     *     checkpoint
     */
    void create(AccountId account, Head beginning);

    /**
     * The head after the last acknowledged change of the log, or a later one. Absent if the log
     * does not exist.
     */
    Optional<Head> head(AccountId account);

    /** The {@link #head} of each of a few logs that exist; one read where the store can do that. */
    Map<AccountId, Head> heads(List<AccountId> accounts);

    /** As {@link #head}, with the outline that was stored last, in one read. */
    Optional<OutlinedHead> outlinedHead(AccountId account);

    /**
     * Stores an outline of the account if the log is open and ends at the entry that {@code at}
     * names. It may get lost, which only makes the next delivery slower.
     */
    void putOutline(AccountId account, Head at, Octets outline);

    /**
     * Up to {@code limit} entries after {@code since}, oldest first and without a gap; fewer only
     * at the end of the log, which is not before any head that was returned earlier. Fails with
     * {@code CORRUPTION} if entries at or below the floor are requested.
     */
    List<LogEntry> entries(AccountId account, ModSeq since, int limit);

    /**
     * Appends a commit if the log still ends at the entry that {@code expected} names. The new
     * entries get the sequence numbers that follow. Linearizable per account.
     *
     * <p>Repeating a commit with the same expected head is safe. It returns {@code Appended} if the
     * commit is still the last one, and {@code Lost} if others followed; then the entry at its
     * number shows which commit was appended.
     *
     * <p>If the log ends as expected but does not accept changes, this fails: with {@code
     * CORRUPTION} if the log is frozen, with {@code NO_SUCH_ACCOUNT} if it is closed, with {@code
     * UNAVAILABLE} while the account is moved.
     */
    AppendOutcome append(AccountId account, Head expected, Commit commit);

    /**
     * Installs a checkpoint if {@code previous} is the installed one, and trims the entries up to
     * {@code floor}, which must be at most {@code next.seq()} and not below the present floor.
     * Linearizable per account, also with appends.
     *
     * @return whether {@code next} is installed, by this call or an earlier one; false also if the
     *     store did not report the outcome, and while the log is not open
     */
    boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor);

    /**
     * Replaces all entries by one, and installs a checkpoint that includes it, if the log still has
     * the end, the checkpoint and the status of {@code expected}. Linearizable with all other
     * changes; can be repeated. After a failure it may have been done.
     *
     * @param commit has the one entry
     * @param next of {@link Head#restarted}; its floor is not below the end of the log
     * @return whether the log has this head, by this call or an earlier one
     */
    boolean restart(AccountId account, Head expected, Commit commit, Head next);

    /**
     * Changes the status of a log, which decides whether it accepts appends and checkpoints.
     * Linearizable with both. Does nothing if the present status is not the expected one. After a
     * failure the status may have changed.
     */
    void setStatus(AccountId account, Head.Status expected, Head.Status next);

    /** Makes the log of a damaged account refuse changes until it is thawed. */
    static void freeze(AccountLog log, AccountId account) {
        log.setStatus(account, Head.Status.OPEN, Head.Status.FROZEN);
    }

    /** Makes a frozen log accept changes. */
    static void thaw(AccountLog log, AccountId account) {
        log.setStatus(account, Head.Status.FROZEN, Head.Status.OPEN);
    }

    /**
     * Makes the log of a deleted account refuse changes until it is opened, whatever its status
     * was.
     */
    static void close(AccountLog log, AccountId account) {
        log.setStatus(account, Head.Status.FOLLOWING, Head.Status.CLOSED);
        log.setStatus(account, Head.Status.OPEN, Head.Status.CLOSED);
        log.setStatus(account, Head.Status.FROZEN, Head.Status.CLOSED);
        log.setStatus(account, Head.Status.MOVING, Head.Status.CLOSED);
    }

    /** Makes a closed log accept changes. */
    static void open(AccountLog log, AccountId account) {
        log.setStatus(account, Head.Status.CLOSED, Head.Status.OPEN);
    }

    /**
     * Deletes a closed log with all entries; does nothing if it is not closed or does not exist.
     * After a failure it may have been deleted.
     */
    void delete(AccountId account);

    /**
     * What repairs the logs of a restored cluster. Absent if a backup of this store is of one
     * moment.
     */
    Optional<LoadedRows> loadedRows();

    /** {@link #heads} for a store that reads one log at a time. */
    static Map<AccountId, Head> headOfEach(AccountLog log, List<AccountId> accounts) {
        Map<AccountId, Head> heads = new HashMap<>();
        accounts.forEach(account -> log.head(account).ifPresent(it -> heads.put(account, it)));
        return heads;
    }
}
