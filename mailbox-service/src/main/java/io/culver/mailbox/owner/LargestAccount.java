package io.culver.mailbox.owner;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses accounts that would exhaust the heap, so that the node keeps serving the others.
 * Thread-safe.
 */
public final class LargestAccount {
    private static final Logger log = LoggerFactory.getLogger(LargestAccount.class);

    /** Moving all messages needs room for two versions of an account, and calls need the rest. */
    private static final int HEAP_PARTS = 3;

    private static final int REPORTED_ACCOUNTS = 1_000;

    private final DataSize heap;
    private final OwnerMetrics metrics;
    private final Cache<AccountId, Boolean> reported =
            Caffeine.newBuilder()
                    .maximumSize(REPORTED_ACCOUNTS)
                    .expireAfterWrite(Duration.ofHours(1))
                    .executor(Runnable::run)
                    .build();

    /**
     * @param heap of the whole process
     */
    public LargestAccount(DataSize heap, OwnerMetrics metrics) {
        this.heap = heap;
        this.metrics = metrics;
    }

    /** Fails with {@code LIMIT} if there is no room for an account with this number of messages. */
    void require(AccountId account, long messages) {
        if (hasRoomFor(messages)) {
            return;
        }
        metrics.tooLarge();
        if (reported.asMap().putIfAbsent(account, true) == null) {
            log.atError()
                    .addKeyValue("account", account)
                    .addKeyValue("messages", messages)
                    .addKeyValue("heap_mib", heap.octets() >> 20)
                    .addKeyValue("needed_mib", (needed(messages) >> 20) + 1)
                    .log("Account is too large for the heap and is refused; raise the heap");
        }
        throw MailboxLimit.ACCOUNT_HEAP.refusal();
    }

    /** The same for an account after a change, before that is applied. */
    void require(AccountId account, AccountState before, Change change) {
        if (change instanceof Change.MessagesAppended it) {
            require(account, before.messageCount() + it.messages().size());
        } else if (change instanceof Change.MessagesCopied it) {
            require(account, before.messageCount() + it.sourceUids().size());
        }
    }

    boolean hasRoomFor(long messages) {
        return needed(messages) <= heap.octets();
    }

    private static long needed(long messages) {
        return HEAP_PARTS * HeapEstimate.ofMessages(messages);
    }
}
