package io.culver.node.admin.attention;

import io.culver.model.AccountId;
import io.culver.node.admin.attention.AttentionTopic.Alarm;
import io.culver.node.admin.attention.AttentionTopic.Alarms;
import io.culver.node.frame.api.Table;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The login alarms of one domain, or of all. New ones go to the row {@code latest}, which is all
 * that version 0.7 knows. When that has two rows' worth, its oldest move to a row of their own.
 *
 * @param since older alarms have expired
 */
record AlarmList(Table<Alarms> rows, Instant since) {
    /** The alarms of a row of older ones. */
    static final int ROW = 50;

    /** The rows of older alarms. Beyond them, the oldest is deleted. */
    static final int OLDER_ROWS = 200;

    private static final String LATEST = "latest";

    /** Followed by the position of the row's newest alarm, so rows are sorted newest first. */
    private static final String OLDER = "older-";

    /** Newest first. An alarm is in two rows while it moves, but is returned once. */
    Stream<Alarm> all() {
        return current(rows.stream().flatMap(it -> it.getValue().alarms().stream())).stream();
    }

    private List<Alarm> current(Stream<Alarm> alarms) {
        return List.copyOf(
                alarms.filter(it -> it.time().isAfter(since))
                        .collect(Collectors.toCollection(AlarmList::newestFirst)));
    }

    private static Set<Alarm> newestFirst() {
        return new TreeSet<>(Comparator.comparing(Alarm::position));
    }

    /** Can be repeated. */
    void add(List<Alarm> more) {
        List<Alarm> latest = merge(LATEST, more);
        boolean overflows = latest.size() >= 2 * ROW;
        if (overflows) {
            int stay = ROW + latest.size() % ROW;
            for (int first = stay; first < latest.size(); first += ROW) {
                var _ =
                        merge(
                                OLDER + latest.get(first).position(),
                                latest.subList(first, first + ROW));
            }
            remove(LATEST, Set.copyOf(latest.subList(stay, latest.size()))::contains);
        }
        Stream<Map.Entry<String, Alarms>> surplus =
                overflows ? rows.stream().skip(1 + OLDER_ROWS) : Stream.empty();
        var expired = rows.list(OLDER + Alarm.positionAt(since), OLDER_ROWS);
        Stream.concat(surplus, expired.stream()).forEach(it -> rows.delete(it.getKey()));
    }

    private List<Alarm> merge(String name, List<Alarm> more) {
        rows.deleteIfDamaged(name);
        return alarmsOf(rows.update(name, row -> with(row, more)));
    }

    private Optional<Alarms> with(Optional<Alarms> row, List<Alarm> more) {
        return asRow(current(Stream.concat(alarmsOf(row).stream(), more.stream())));
    }

    /** Removes the alarms of an account. Reads all rows. */
    void remove(AccountId account) {
        Predicate<Alarm> isOwn = it -> it.accountId().equals(account.toString());
        rows.deleteIfDamaged(LATEST);
        for (Map.Entry<String, Alarms> row : rows.all()) {
            if (row.getValue().alarms().stream().anyMatch(isOwn)) {
                remove(row.getKey(), isOwn);
            }
        }
    }

    private void remove(String name, Predicate<Alarm> isGone) {
        rows.update(name, row -> asRow(alarmsOf(row).stream().filter(isGone.negate()).toList()));
    }

    private static List<Alarm> alarmsOf(Optional<Alarms> row) {
        return row.map(Alarms::alarms).orElse(List.of());
    }

    private static Optional<Alarms> asRow(List<Alarm> alarms) {
        return alarms.isEmpty() ? Optional.empty() : Optional.of(new Alarms(alarms));
    }
}
