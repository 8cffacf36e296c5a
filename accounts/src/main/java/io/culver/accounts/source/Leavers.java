package io.culver.accounts.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * Finds the people whose password the LDAP directory decides, and whom it no longer has. Their
 * credentials are refused, but never deleted, as a wrong filter also finds nobody. While the
 * directory is away, its last answers hold. Thread-safe.
 */
public final class Leavers {
    /**
     * How long an answer is used, and how long a failure keeps further questions from waiting for
     * their timeouts.
     */
    public static final Duration KEPT = Duration.ofMinutes(1);

    private static final int ACCOUNTS = 100_000;

    private record Answer(boolean hasLeft, Instant expires) {}

    private final IdentitySources sources;
    private final Clock clock;
    private final Cache<AccountId, Answer> answers =
            Caffeine.newBuilder().maximumSize(ACCOUNTS).executor(Runnable::run).build();
    private volatile Instant awayUntil = Instant.MIN;

    public Leavers(IdentitySources sources, Clock clock) {
        this.sources = sources;
        this.clock = clock;
    }

    public boolean include(DirectoryEntry user) {
        if (user.hasPassword()) {
            return false;
        }
        Instant now = clock.instant();
        Answer known = answers.getIfPresent(user.account());
        if ((known == null || !now.isBefore(known.expires)) && !now.isBefore(awayUntil)) {
            try {
                known = new Answer(sources.passwords().lacks(user.names()), now.plus(KEPT));
                answers.put(user.account(), known);
            } catch (MailException _) {
                awayUntil = clock.instant().plus(KEPT); // the source has logged it
            }
        }
        return known != null && known.hasLeft;
    }

    /** The same if no token or certificate can have logged the user in. */
    public boolean includeForCertain(DirectoryEntry user) {
        return sources.methods().isEmpty() && include(user);
    }
}
