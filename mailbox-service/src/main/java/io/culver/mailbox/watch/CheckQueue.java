package io.culver.mailbox.watch;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks of logs that wait, at most one for each account. A few run concurrently. Thread-safe. */
final class CheckQueue {
    private static final Logger log = LoggerFactory.getLogger(CheckQueue.class);

    private final Executor threads;
    private final Consumer<AccountId> onUnavailable;
    private final SequencedMap<AccountId, Runnable> waiting = new LinkedHashMap<>();
    private int checkers;

    /**
     * Starts without checks.
     *
     * @param onUnavailable receives the accounts whose check may succeed if it is repeated
     */
    CheckQueue(Executor threads, Consumer<AccountId> onUnavailable) {
        this.threads = threads;
        this.onUnavailable = onUnavailable;
    }

    /** Adds a check, in place of one that waits for the same account. */
    void add(AccountId account, Runnable check) {
        if (enqueue(account, check)) {
            Parallel.detach("serves all watches", threads, this::runAll);
        }
    }

    /** Returns whether the caller must start another checker. */
    private synchronized boolean enqueue(AccountId account, Runnable check) {
        waiting.put(account, check);
        boolean hasRoom = checkers < MailboxLimits.WATCH_CHECKS;
        checkers += hasRoom ? 1 : 0;
        return hasRoom;
    }

    synchronized void remove(AccountId account) {
        waiting.remove(account);
    }

    private void runAll() {
        for (var next = next(); next.isPresent(); next = next()) {
            run(next.get().getKey(), next.get().getValue());
        }
    }

    private synchronized Optional<Map.Entry<AccountId, Runnable>> next() {
        checkers -= waiting.isEmpty() ? 1 : 0;
        return Optional.ofNullable(waiting.pollFirstEntry());
    }

    private void run(AccountId account, Runnable check) {
        try {
            check.run();
            Step.requeue();
        } catch (MailException e) {
            log.atDebug()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Log of a watched account not read; the next check retries");
            if (e.error() == MailError.UNAVAILABLE) {
                onUnavailable.accept(account);
            }
        } catch (RuntimeException bug) {
            log.atError()
                    .addKeyValue("account", account)
                    .setCause(bug)
                    .log("Log of a watched account could not be read");
        }
    }
}
