package io.culver.mailbox.email;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.EmailId;
import io.culver.model.email.EmailRow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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

    private final Cache<Key, EmailRow> rows;

    public AttachedEmails() {
        this(Ticker.systemTicker());
    }

    AttachedEmails(Ticker time) {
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
            rows.put(new Key(use.account(), it.id()), it);
            found.put(it.id().value(), it);
        }
        for (EmailId id : requested) {
            EmailRow remembered = rows.getIfPresent(new Key(use.account(), id));
            if (remembered != null) {
                found.putIfAbsent(id.value(), remembered);
            }
        }
        return List.copyOf(found.values());
    }
}
