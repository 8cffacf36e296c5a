package io.culver.mailbox.usecase;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Notifies the search service when an account has so much new mail that it should be indexed:
 * indexing a hundred messages together takes a tenth of the time of indexing them one by one.
 * Searches find all mail at any time, so a lost notification only delays them.
 */
public final class NewMailNotices {
    private final ChangeNotifier notifier;

    /** Accounts with the number of new messages since their last notification. */
    private final ConcurrentMap<AccountId, Long> unannounced = new ConcurrentHashMap<>();

    /**
     * Notifies a receiver on these threads, as a {@link ChangeNotifier} does.
     *
     * @param receiver sends the account's last change
     */
    public NewMailNotices(BiConsumer<AccountId, ModSeq> receiver, Executor threads) {
        this.notifier = new ChangeNotifier(receiver, threads);
    }

    /** Counts new messages, and returns immediately. */
    void added(AccountId account, long messages, ModSeq seq) {
        if (count(account, messages, seq) >= MailboxLimits.INDEXED_TOGETHER) {
            unannounced.remove(account);
            notifier.changed(account, seq);
        }
    }

    /**
     * The new messages since the account's last notification. Without room for its count, the
     * number of the change stands in, which is as often high enough: each notification may load the
     * account.
     */
    private long count(AccountId account, long messages, ModSeq seq) {
        if (unannounced.size() >= MailboxLimits.UNANNOUNCED_ACCOUNTS
                && !unannounced.containsKey(account)) {
            return seq.value() % MailboxLimits.INDEXED_TOGETHER + messages;
        }
        return unannounced.merge(account, messages, Long::sum);
    }
}
