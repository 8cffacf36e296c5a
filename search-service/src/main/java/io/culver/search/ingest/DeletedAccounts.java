package io.culver.search.ingest;

import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.search.index.OpenIndexes;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the indexes of deleted accounts. Checks regularly, so that it does not matter whether
 * this node ran when an account was deleted.
 */
public final class DeletedAccounts {
    private static final Logger log = LoggerFactory.getLogger(DeletedAccounts.class);

    private final AccountFeed feed;
    private final OpenIndexes indexes;
    private final Consumer<AccountId> dropCopy;
    private final ScheduledExecutorService timer;
    private final Backoff backoff;

    /**
     * Compares the indexes with the feed's accounts.
     *
     * @param dropCopy deletes the copy of an account's index
     * @param random keeps nodes that start together from calling at the same time
     */
    public DeletedAccounts(
            AccountFeed feed,
            OpenIndexes indexes,
            Consumer<AccountId> dropCopy,
            ScheduledExecutorService timer,
            RandomGenerator random) {
        this.feed = feed;
        this.indexes = indexes;
        this.dropCopy = dropCopy;
        this.timer = timer;
        this.backoff = new Backoff(SearchLimits.RETRY_FIRST, SearchLimits.ACCOUNT_SWEEP, random);
    }

    /** Starts the checks, which end with the timer. */
    public void start() {
        schedule(backoff.after(1), 0);
    }

    private void schedule(Duration delay, int failures) {
        // The check blocks, and must not hold up the timer, which cancels queries.
        Parallel.later(timer, delay, () -> Thread.startVirtualThread(() -> check(failures)));
    }

    private void check(int failures) {
        try {
            sweep();
            schedule(SearchLimits.ACCOUNT_SWEEP, 0);
        } catch (IOException | RuntimeException e) {
            log.atWarn()
                    .setCause(e)
                    .log(
                            "Search indexes could not be checked for deleted accounts; the check is retried");
            schedule(backoff.after(failures + 1), failures + 1);
        }
    }

    /**
     * Checks now.
     *
     * @throws MailException UNAVAILABLE if the feed does not respond
     */
    void sweep() throws IOException {
        deleteAmong(indexes.accounts());
    }

    /**
     * Checks one account in the background. After a failure, the regular check deletes its index.
     */
    public void checkSoon(AccountId account) {
        if (indexes.isHere(account)) {
            Thread.startVirtualThread(() -> tryDeleting(account));
        }
    }

    private void tryDeleting(AccountId account) {
        try {
            deleteAmong(Set.of(account));
        } catch (RuntimeException e) {
            log.atDebug()
                    .setCause(e)
                    .log("Search index of a deleted account is left to the next check");
        }
    }

    private void deleteAmong(Set<AccountId> accounts) {
        Set<AccountId> gone = new HashSet<>(accounts);
        if (gone.isEmpty()) {
            return;
        }
        // The indexes were listed first, so that the index of a new account is not deleted.
        gone.removeAll(feed.existing(Set.copyOf(gone)));
        for (AccountId account : gone) {
            log.atInfo()
                    .addKeyValue("account", account)
                    .log("Search index of a deleted account deleted");
            dropCopy.accept(account); // first, because without the index nobody would find the copy
            indexes.delete(account);
        }
    }
}
