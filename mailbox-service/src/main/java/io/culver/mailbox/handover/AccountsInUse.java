package io.culver.mailbox.handover;

import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.proto.routing.Routes;
import io.culver.runtime.Parallel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The accounts of this node that are worth loading before they move, and those that arrive. */
public final class AccountsInUse {
    private static final Logger log = LoggerFactory.getLogger(AccountsInUse.class);

    /** Leaves half of the turns for loads to commands. */
    private static final int LOADS_AT_ONCE = 16;

    private final AccountOwners owners;
    private final Executor threads;
    private final Semaphore turns = new Semaphore(LOADS_AT_ONCE, true);
    private final AtomicBoolean isPreparing = new AtomicBoolean();

    public AccountsInUse(AccountOwners owners, Executor threads) {
        this.owners = owners;
        this.threads = threads;
    }

    /** About how many accounts would cost other nodes a load or a read. */
    public int count() {
        return Math.max(owners.recentlyUsed().size(), owners.listeners().listenedTo());
    }

    /** The accounts that these routes send to different nodes, by their node afterwards. */
    public Map<String, List<AccountId>> moving(Routes before, Routes after) {
        Map<String, List<AccountId>> moving = new HashMap<>();
        for (AccountId account : owners.recentlyUsed()) {
            Optional<String> node = after.nodeOf(account);
            if (node.isPresent() && !node.equals(before.nodeOf(account))) {
                moving.computeIfAbsent(node.get(), _ -> new ArrayList<>()).add(account);
            }
        }
        return moving;
    }

    /** Begins to store what only this node knows of its accounts, as some are about to move. */
    public void prepareMove() {
        if (isPreparing.compareAndSet(false, true)) {
            Parallel.detach("for the next owners", threads, this::storeRecentMarks);
        }
    }

    private void storeRecentMarks() {
        try {
            owners.storeRecentMarks();
        } finally {
            isPreparing.set(false);
        }
    }

    /**
     * Loads accounts, or brings them up to date, as many as time allows.
     *
     * @param end by {@link System#nanoTime}
     */
    public void load(List<AccountId> accounts, long end) throws InterruptedException {
        var done = new Semaphore(0);
        for (AccountId account : accounts) {
            long left = end - System.nanoTime();
            if (left <= 0 || !turns.tryAcquire(left, TimeUnit.NANOSECONDS)) {
                return;
            }
            Parallel.start(threads, () -> load(account, done));
        }
        var _ = done.tryAcquire(accounts.size(), end - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private void load(AccountId account, Semaphore done) {
        try {
            var _ = owners.owner(account).current();
        } catch (MailException failure) {
            log.atDebug()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log("Account was not loaded ahead; its next command loads it");
        } finally {
            turns.release();
            done.release();
        }
    }
}
