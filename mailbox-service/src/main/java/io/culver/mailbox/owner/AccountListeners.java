package io.culver.mailbox.owner;

import io.culver.model.AccountId;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies listeners of the changes that this node commits or reads. A listener stays registered
 * when its account is evicted. Thread-safe.
 */
public final class AccountListeners {
    private static final Logger log = LoggerFactory.getLogger(AccountListeners.class);

    private final ConcurrentMap<AccountId, List<AccountListener>> listeners =
            new ConcurrentHashMap<>();
    private volatile BiConsumer<AccountId, ModSeq> everyChange = (_, _) -> {};

    AccountListeners() {}

    /**
     * Notifies a listener of the account's changes, as this node commits or reads them, until the
     * returned object is closed.
     */
    public Listening listen(AccountId account, AccountListener listener) {
        listeners.merge(
                account,
                List.of(listener),
                (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
        return () ->
                listeners.computeIfPresent(
                        account,
                        (_, all) -> {
                            List<AccountListener> rest =
                                    all.stream().filter(it -> !it.equals(listener)).toList();
                            return rest.isEmpty() ? null : rest;
                        });
    }

    /** A registration of a listener. Closing it ends the notifications. */
    @FunctionalInterface
    public interface Listening extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Sets a listener for changes of every account. It must return at once and not call any owner.
     */
    public void onEveryChange(BiConsumer<AccountId, ModSeq> listener) {
        everyChange = listener;
    }

    /** The number of accounts that have a listener. */
    public int listenedTo() {
        return listeners.size();
    }

    /** Whether the account has a listener. */
    public boolean isListenedTo(AccountId account) {
        return listeners.containsKey(account);
    }

    void changed(AccountId account, ModSeq seq, Set<MailboxId> mailboxes) {
        guarded(account, () -> everyChange.accept(account, seq));
        for (AccountListener it : listeners.getOrDefault(account, List.of())) {
            guarded(account, () -> it.changed(seq, mailboxes));
        }
    }

    /** A failure of the listener must not affect the change, which is already committed. */
    private static void guarded(AccountId account, Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException bug) {
            log.atError()
                    .addKeyValue("account", account)
                    .setCause(bug)
                    .log("Listener failed; sessions learn of the change later");
        }
    }
}
