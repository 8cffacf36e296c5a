package io.culver.node.feature.bucket.move;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Schedule;
import io.culver.runtime.Parallel;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Brings forward the next visit of accounts that have got large mail. A delivery only notes the
 * account in memory: after a crash, its mail waits for a later visit. Thread-safe. ADR 0102
 */
public final class LargeMail {
    private static final int AT_ONCE = 8;

    private final ObjectEnvironment environment;

    /** When each account has got the first of it. */
    private final Map<AccountId, Instant> noted = new ConcurrentHashMap<>();

    public LargeMail(ObjectEnvironment environment) {
        this.environment = environment;
    }

    /** To be called for each new content. */
    public void note(AccountId account, DataSize size) {
        if (environment.config().isLarge(size.octets())
                && noted.size() < ObjectLimits.NOTED_ACCOUNTS) {
            noted.putIfAbsent(account, environment.now());
        }
    }

    /**
     * Changes the schedules. An account for which that fails stays noted, and holds up no other.
     */
    public void store() {
        Function<Map.Entry<AccountId, Instant>, Optional<MailException>> store =
                it -> tryStoring(it.getKey(), it.getValue());
        List<MailException> failures =
                Parallel.map(AT_ONCE, Map.copyOf(noted).entrySet(), store).stream()
                        .flatMap(Optional::stream)
                        .toList();
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private Optional<MailException> tryStoring(AccountId account, Instant since) {
        try {
            environment
                    .records()
                    .changeSchedule(
                            account, it -> sooner(it, since.plus(environment.times().early())));
            noted.remove(account);
            return Optional.empty();
        } catch (MailException failure) {
            return Optional.of(failure);
        }
    }

    /**
     * A visit that is due may be running, and have missed this mail. It notices any change of the
     * schedule.
     */
    private Schedule sooner(Schedule stored, Instant wanted) {
        if (stored.equals(Schedule.NEW)) {
            return stored; // it is due anyway, or was erased
        }
        Instant due =
                stored.due().isAfter(environment.now())
                        ? Collections.min(List.of(stored.due(), wanted))
                        : stored.due().minusMillis(1);
        return new Schedule(due, stored.audited(), stored.scanned());
    }
}
