package io.culver.mailbox.watch;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mime.text.TextSpans;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.model.Span;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Notifies the search service when an account has so much new mail that it should be indexed:
 * indexing a hundred messages together takes a tenth of the time of indexing them one by one.
 * Searches find all mail at any time, so a lost notification only delays them.
 *
 * <p>One email id in 101 stands for a hundred messages, and nothing needs to be counted for each
 * account.
 */
public final class NewMailNotices {
    /** A prime: an account with little mail may use only every second id, and so no hundredth. */
    private static final int PERIOD = 101;

    private final ChangeNotifier notifier;

    /**
     * Notifies a receiver on these threads, as a {@link ChangeNotifier} does.
     *
     * @param receiver sends the account's last change
     */
    public NewMailNotices(BiConsumer<AccountId, ModSeq> receiver, Executor threads) {
        this.notifier = new ChangeNotifier(receiver, threads);
    }

    /** Takes note of new contents, and returns immediately. */
    public void added(AccountId account, List<EmailId> emails, ModSeq seq) {
        if (emails.size() >= MailboxLimits.INDEXED_TOGETHER
                || emails.stream().anyMatch(it -> (it.value() + 1) % PERIOD == 0)) {
            notifier.changed(account, seq);
        }
    }

    /**
     * Whether a message has so much text that a search should not have to index a hundred of them.
     */
    public static boolean isLong(MessageMeta meta) {
        return meta.size().octets() > MailboxLimits.INDEXED_ALONE
                && TextSpans.of(meta.structure()).stream().mapToLong(Span::length).sum()
                        > MailboxLimits.INDEXED_ALONE;
    }

    /** Takes note of a {@linkplain #isLong long} message, and returns immediately. */
    public void addedLong(AccountId account, ModSeq seq) {
        notifier.changed(account, seq);
    }

    /** Takes note of the end of an import, and returns immediately. */
    public void imported(AccountId account, ModSeq seq) {
        notifier.changed(account, seq);
    }

    /** Takes note of restored messages, and returns immediately. */
    public void restored(AccountId account, long messages, ModSeq seq) {
        if (messages >= MailboxLimits.INDEXED_TOGETHER) {
            notifier.changed(account, seq);
        }
    }
}
