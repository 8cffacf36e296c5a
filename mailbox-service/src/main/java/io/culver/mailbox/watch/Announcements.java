package io.culver.mailbox.watch;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.Peers;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.proto.log.ChangeLine;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Announces changes that this node makes to accounts that belong to another node. Front ends watch
 * an account at the node to which it belongs, so that node must learn of them. Front ends may see a
 * returning node a few seconds before this node does, so recent changes are announced again
 * whenever accounts move. Announcements that fail are repeated after 1, 2, 4 … 32 seconds.
 */
public final class Announcements {
    /** After this time, the account's node has found the change itself. */
    private static final long REPEATED_FOR_SECONDS = MailboxLimits.WATCH_CHECK_INTERVAL.toSeconds();

    private final Peers peers;
    private final ChangeNotifier notifier;

    /**
     * Recent changes. The account's node finds older ones itself, as it reads the logs of watched
     * accounts soon after accounts have moved.
     */
    private final Cache<AccountId, ModSeq> last =
            Caffeine.newBuilder()
                    .expireAfterWrite(MailboxLimits.SHORT_WATCH_CHECK_INTERVAL)
                    .maximumSize(MailboxLimits.PENDING_NOTICES)
                    .executor(Runnable::run) // keeps simulations deterministic
                    .build();

    private final ConcurrentMap<AccountId, Failure> failed = new ConcurrentHashMap<>();
    private final AtomicLong seconds = new AtomicLong();

    /** The last change of an account that was not announced, and when its first attempt failed. */
    private record Failure(ModSeq seq, long second) {
        Failure and(Failure later) {
            return later.seq.isAfter(seq) ? later : this;
        }
    }

    private Announcements(Peers peers, Executor threads) {
        this.peers = peers;
        notifier = new ChangeNotifier(this::send, threads);
    }

    /**
     * Starts announcing changes.
     *
     * @param threads run calls that block
     */
    public static Announcements begin(AccountOwners owners, Peers peers, Executor threads) {
        var announcements = new Announcements(peers, threads);
        owners.listeners().onEveryChange(announcements::changed);
        peers.onMove(() -> announcements.last.asMap().forEach(announcements::announce));
        return announcements;
    }

    /** Repeats the failed announcements that are due. To be called once a second. */
    public void tick() {
        long now = seconds.incrementAndGet();
        failed.forEach((account, failure) -> {
            long age = now - failure.second();
            if (age > REPEATED_FOR_SECONDS) {
                failed.remove(account, failure);
            } else if (Long.bitCount(age) == 1) {
                announce(account, failure.seq());
            }
        });
    }

    private void changed(AccountId account, ModSeq seq) {
        ChangeLine.of(account, seq).log("Account changed");
        last.put(account, seq);
        announce(account, seq);
    }

    private void announce(AccountId account, ModSeq seq) {
        if (peers.mayBeWatchedElsewhere(account)) {
            notifier.changed(account, seq);
        }
    }

    private void send(AccountId account, ModSeq seq) {
        try {
            peers.announce(account, seq);
            failed.computeIfPresent(account, (_, it) -> it.seq().isAfter(seq) ? it : null);
        } catch (MailException failure) {
            if (failed.size() < MailboxLimits.PENDING_NOTICES) {
                failed.merge(account, new Failure(seq, seconds.get()), Failure::and);
            }
            throw failure;
        }
    }
}
