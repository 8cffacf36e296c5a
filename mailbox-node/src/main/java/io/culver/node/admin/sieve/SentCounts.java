package io.culver.node.admin.sieve;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.email.SetError;
import io.culver.node.frame.api.Table;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/**
 * Counts what each account has sent in the last hour: the recipients of its user, and the different
 * addresses of its filters. The counts are stored, so all nodes share them, and a restart keeps
 * them.
 */
public record SentCounts(Registry registry, RelaySetting limits) {
    private static final Duration HOUR = Duration.ofHours(1);

    /** The recipients of one minute. */
    public record Minute(Instant begin, int recipients) {}

    /** Those of an account. A node of 0.7 drops {@code filters} when it counts. */
    public record Hour(List<Minute> minutes, Optional<ByFilters> filters) {}

    /** The addresses to which an account's filters have sent. */
    public record ByFilters(List<Reached> minutes) {}

    /** The digests of the addresses that got mail last in this minute. */
    public record Reached(Instant begin, Budget budget, List<String> digests) {}

    /** Each has the limit for itself, so that strangers cannot use up what the user has chosen. */
    public enum Budget {
        /** Forwards to addresses that are written in a script. */
        WRITTEN,
        /** Forwards to addresses that a script has made, perhaps of the message. */
        COMPUTED,
        /** Replies and rejections, which go to whoever writes. */
        SENDERS
    }

    /** An address as it is counted. */
    record Target(Budget budget, String digest) {
        static Target of(Budget budget, String address) {
            String name = address.toLowerCase(Locale.ROOT);
            UUID hash = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
            return new Target(budget, HexFormat.of().toHexDigits(hash.getLeastSignificantBits()));
        }
    }

    /** The recipients that a user may send to. */
    public int perHour() {
        return limits.recipientsPerHour();
    }

    /** A negative number takes back what was added for that time. Fails with {@code rateLimit}. */
    public void add(AccountId account, int recipients, Instant time) {
        Instant minute = time.truncatedTo(ChronoUnit.MINUTES);
        Function<Optional<Hour>, Hour> change =
                row -> new Hour(plus(row, minute, recipients), row.flatMap(Hour::filters));
        table(account).update(account.toString(), row -> Optional.of(change.apply(row)));
    }

    /** Adds to the count of a minute, and drops the minutes that are more than an hour from it. */
    private List<Minute> plus(Optional<Hour> row, Instant minute, int recipients) {
        NavigableMap<Instant, Integer> counts = new TreeMap<>(Map.of(minute, recipients));
        for (Minute stored : row.map(Hour::minutes).orElse(List.of())) {
            counts.merge(stored.begin, stored.recipients, Integer::sum);
        }
        counts.keySet().removeIf(it -> !isRecent(it, minute));
        long total = counts.values().stream().mapToLong(Integer::longValue).sum();
        if (recipients > 0 && total > perHour()) {
            throw new SetError(
                    "rateLimit", "An account may send to " + perHour() + " recipients in an hour");
        }
        return counts.entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> new Minute(count.getKey(), count.getValue()))
                .toList();
    }

    /** A minute far ahead is from a wrong clock. */
    private static boolean isRecent(Instant minute, Instant now) {
        return !minute.isBefore(now.minus(HOUR)) && minute.isBefore(now.plus(HOUR));
    }

    /**
     * Counts the addresses of a filter, and returns those for which there is room. An address that
     * is counted already always has room, and costs at most one write a minute.
     */
    Set<Target> reach(AccountId account, List<Target> targets, Instant time) {
        Instant minute = time.truncatedTo(ChronoUnit.MINUTES);
        try {
            return count(account, targets, minute);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            table(account)
                    .deleteIfDamaged(account.toString()); // or it would stop forwards for ever
            return count(account, targets, minute);
        }
    }

    private Set<Target> count(AccountId account, List<Target> targets, Instant minute) {
        Set<Target> counted = new HashSet<>();
        table(account)
                .update(
                        account.toString(),
                        row -> {
                            Map<Target, Instant> before = recent(row, minute);
                            Map<Target, Instant> after = plus(before, targets, minute);
                            counted.clear();
                            targets.stream().filter(after::containsKey).forEach(counted::add);
                            List<Minute> own = row.map(Hour::minutes).orElse(List.of());
                            return after.equals(before)
                                    ? row
                                    : Optional.of(new Hour(own, Optional.of(stored(after))));
                        });
        return counted;
    }

    private static Map<Target, Instant> recent(Optional<Hour> row, Instant now) {
        Map<Target, Instant> last = new HashMap<>();
        for (Reached it : row.flatMap(Hour::filters).map(ByFilters::minutes).orElse(List.of())) {
            if (isRecent(it.begin, now)) {
                it.digests.forEach(digest -> last.put(new Target(it.budget, digest), it.begin));
            }
        }
        return last;
    }

    private Map<Target, Instant> plus(
            Map<Target, Instant> before, List<Target> targets, Instant minute) {
        Map<Target, Instant> last = new HashMap<>(before);
        for (Target target : targets) {
            long used = last.keySet().stream().filter(it -> it.budget == target.budget).count();
            if (last.containsKey(target) || used < limits.addressesPerHour()) {
                last.merge(target, minute, (old, now) -> old.isAfter(now) ? old : now);
            }
        }
        return last;
    }

    private static ByFilters stored(Map<Target, Instant> last) {
        Map<Instant, Map<Budget, List<String>>> sorted = new TreeMap<>();
        last.forEach((target, minute) ->
                sorted.computeIfAbsent(minute, _ -> new EnumMap<>(Budget.class))
                        .computeIfAbsent(target.budget, _ -> new ArrayList<>())
                        .add(target.digest));
        List<Reached> minutes = new ArrayList<>();
        sorted.forEach((minute, budgets) ->
                budgets.forEach(
                        (budget, digests) -> minutes.add(new Reached(minute, budget, digests))));
        return new ByFilters(minutes);
    }

    private Table<Hour> table(AccountId account) {
        return new Table<>(registry, SendingSections.SENT.of(account), Hour.class);
    }
}
