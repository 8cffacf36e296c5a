package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.PastNames;
import io.culver.runtime.Parallel;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the names of accounts with events. Those that an earlier version added or renamed are
 * searched for in the directory, in the background. Thread-safe.
 */
final class AccountNaming {
    private static final Logger log = LoggerFactory.getLogger(AccountNaming.class);

    private final EventEnvironment node;
    private final Runnable repaired;
    private final Set<AccountId> missing = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isRepairing = new AtomicBoolean();

    /**
     * @param repaired runs after each search
     */
    AccountNaming(EventEnvironment node, Runnable repaired) {
        this.node = node;
        this.repaired = repaired;
    }

    /** Fails with {@code UNAVAILABLE} if the account must be searched for. */
    PastNames of(AccountId account) {
        // The first attempt may have met a renaming.
        Optional<PastNames> names = node.names().find(account).or(() -> node.names().find(account));
        if (names.isPresent()) {
            return names.get();
        }
        if (missing.size() < ReceiverLimits.WAITING_ACCOUNTS) {
            missing.add(account);
        }
        if (isRepairing.compareAndSet(false, true)) {
            Parallel.detach("the call fails, and is repeated", node.threads(), this::repair);
        }
        throw new MailException(
                MailError.UNAVAILABLE, "The name of an account is not recorded yet");
    }

    private void repair() {
        try {
            Set<AccountId> searched = Set.copyOf(missing);
            missing.removeAll(searched);
            node.names()
                    .recordAll(entry ->
                            searched.contains(entry.account()) || missing.remove(entry.account()));
            repaired.run();
            node.pause().forAbout(EventLimits.BETWEEN_REPAIRS);
        } catch (CancellationException _) {
            // The node is stopping.
        } catch (MailException failure) {
            log.atWarn()
                    .setCause(failure)
                    .log("Names of accounts with events not found; the next listing retries");
        } finally {
            isRepairing.set(false);
        }
    }
}
