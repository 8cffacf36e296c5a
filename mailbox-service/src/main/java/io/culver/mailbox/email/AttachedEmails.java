package io.culver.mailbox.email;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.KeptPast;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.EmailId;
import io.culver.model.email.EmailRow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The emails whose parts their owners have recently attached to new ones. A program that saves a
 * draft again names the parts of a version that it has destroyed. Other deleted mail stays out of
 * reach. Thread-safe.
 */
public final class AttachedEmails {
    /** After the last use: an editor may stay open overnight. */
    static final Duration AGE = Duration.ofDays(1);

    /** About 10 MB. */
    static final int MOST = 30_000;

    private record Key(AccountId account, EmailId email) {}

    /** An email, and when it last existed, by the ticker. */
    private record Seen(EmailRow row, long time) {}

    private final Cache<Key, Seen> rows;
    private final Ticker time;
    private final Function<AccountId, KeptPast> retention;

    public AttachedEmails(Function<AccountId, KeptPast> retention) {
        this(Ticker.systemTicker(), retention);
    }

    AttachedEmails(Ticker time, Function<AccountId, KeptPast> retention) {
        this.time = time;
        this.retention = retention;
        rows =
                Caffeine.newBuilder()
                        .ticker(time)
                        .expireAfterAccess(AGE)
                        .maximumSize(MOST)
                        .executor(Runnable::run)
                        .build();
    }

    /** Remembers the existing emails, and adds the remembered ones among those requested. */
    public List<EmailRow> attach(AccountUse use, List<EmailId> requested, List<EmailRow> existing) {
        if (use.actor() instanceof Actor.Guest) {
            return existing; // they may have lost the right to read it
        }
        Map<Long, EmailRow> found = new TreeMap<>();
        for (EmailRow it : existing) {
            rows.put(new Key(use.account(), it.id()), new Seen(it, time.read()));
            found.put(it.id().value(), it);
        }
        for (EmailId id : requested) {
            Seen remembered = rows.getIfPresent(new Key(use.account(), id));
            if (remembered != null && isKept(use.account(), remembered)) {
                found.putIfAbsent(id.value(), remembered.row);
            }
        }
        return List.copyOf(found.values());
    }

    /** An email that could still be attached after its retention would reveal a legal hold. */
    private boolean isKept(AccountId account, Seen email) {
        Duration age = Duration.ofNanos(time.read() - email.time);
        if (age.compareTo(RetentionLimits.LEAST_AGE) < 0) {
            return true;
        }
        KeptPast kept = retention.apply(account);
        return kept.now().minus(age).isAfter(kept.since());
    }
}
