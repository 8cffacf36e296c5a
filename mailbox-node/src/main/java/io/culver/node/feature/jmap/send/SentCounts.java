package io.culver.node.feature.jmap.send;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.email.SetError;
import io.culver.node.frame.api.Table;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Counts the recipients of each account in the last hour. The count is stored, so all nodes share
 * it, and a restart keeps it.
 */
public record SentCounts(Registry registry, int perHour) {
    /** The recipients of one minute. */
    public record Minute(Instant begin, int recipients) {}

    /** Those of an account. */
    public record Hour(List<Minute> minutes) {}

    /** A negative number takes back what was added for that time. Fails with {@code rateLimit}. */
    void add(AccountId account, int recipients, Instant time) {
        Instant minute = time.truncatedTo(ChronoUnit.MINUTES);
        table(account)
                .update(account.toString(), row -> Optional.of(plus(row, minute, recipients)));
    }

    /** Adds to the count of a minute, and drops the minutes that are more than an hour from it. */
    private Hour plus(Optional<Hour> row, Instant minute, int recipients) {
        NavigableMap<Instant, Integer> counts = new TreeMap<>(Map.of(minute, recipients));
        for (Minute stored : row.map(Hour::minutes).orElse(List.of())) {
            counts.merge(stored.begin, stored.recipients, Integer::sum);
        }
        counts.headMap(minute.minus(Duration.ofHours(1))).clear();
        counts.tailMap(minute.plus(Duration.ofHours(1))).clear(); // from a wrong clock

        long total = counts.values().stream().mapToLong(Integer::longValue).sum();
        if (recipients > 0 && total > perHour) {
            throw new SetError(
                    "rateLimit", "An account may send to " + perHour + " recipients in an hour");
        }
        return new Hour(
                counts.entrySet().stream()
                        .filter(count -> count.getValue() > 0)
                        .map(count -> new Minute(count.getKey(), count.getValue()))
                        .toList());
    }

    private Table<Hour> table(AccountId account) {
        return new Table<>(registry, SendingSections.SENT.of(account), Hour.class);
    }
}
