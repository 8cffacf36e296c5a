package io.culver.mailbox.watch;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.runtime.Parallel;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies another service of changes to accounts, coalescing those of the same account. Best
 * effort: a lost notification only delays the receiver.
 */
public final class ChangeNotifier {
    private static final Logger log = LoggerFactory.getLogger(ChangeNotifier.class);

    private final BiConsumer<AccountId, ModSeq> receiver;
    private final Executor threads;
    private final ConcurrentMap<AccountId, ModSeq> pending = new ConcurrentHashMap<>();

    /**
     * Creates a notifier that uses these threads.
     *
     * @param receiver sends the account's last change; it may block and may throw a {@link
     *     MailException}
     * @param threads run the receiver
     */
    public ChangeNotifier(BiConsumer<AccountId, ModSeq> receiver, Executor threads) {
        this.receiver = receiver;
        this.threads = threads;
    }

    /** Schedules a notification and returns immediately. */
    public void changed(AccountId account, ModSeq seq) {
        if (pending.size() >= MailboxLimits.PENDING_NOTICES) {
            return;
        }
        ModSeq waiting = pending.put(account, seq);
        if (waiting != null && waiting.isAfter(seq)) {
            changed(account, waiting);
        } else if (waiting == null) {
            try {
                Parallel.detach("announces what is committed", threads, () -> send(account));
            } catch (RejectedExecutionException _) {
                pending.remove(account); // this node is shutting down
            }
        }
    }

    private void send(AccountId account) {
        ModSeq seq = pending.remove(account);
        if (seq == null) {
            return;
        }
        try {
            receiver.accept(account, seq);
        } catch (MailException e) {
            log.atDebug()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Notification of a change failed");
        }
    }
}
