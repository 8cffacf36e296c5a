package io.culver.node.frame.audit;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.time.Clocks;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The stored history: one row for each account and day in UTC, and the row that 0.4 wrote.
 * Thread-safe.
 */
public final class TrailRows {
    /**
     * Rows are named by the days that are left until this one, so that the latest comes first.
     * Names have six digits.
     */
    private static final long LAST_DAY = 999_999;

    private static final int DAYS_AT_ONCE = 16;

    /** The number of a day, and how many of its lines earlier pages had. */
    private static final Pattern CURSOR = Pattern.compile("([1-9][0-9]{5})\\.([0-9]{1,5})");

    /** A row. Its fields are stored. */
    public record Day(List<TrailLine> lines) {}

    private final Registry registry;
    private final Clock clock;

    TrailRows(Registry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
    }

    /**
     * Adds events in one write, and returns their lines. See {@link DayLines} for {@code quiet}.
     */
    @CanIgnoreReturnValue
    List<TrailLine> add(
            AccountId account, List<AccessEvent> events, TrailAuthor by, Optional<Duration> quiet) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        List<TrailLine> added = events.stream().map(it -> TrailLine.of(it, by, now)).toList();
        UnaryOperator<Optional<Day>> adding =
                row -> {
                    var lines = new DayLines(row.map(Day::lines).orElse(List.of()), quiet);
                    added.forEach(lines::add);
                    return Optional.of(new Day(lines.all()));
                };
        days(account).update(Long.toString(dayOf(now)), adding);
        return added;
    }

    /** Takes back one call of {@link #add}, whose change was not made. */
    void remove(AccountId account, List<TrailLine> added) {
        UnaryOperator<Optional<Day>> removing =
                row -> {
                    var lines =
                            new DayLines(row.map(Day::lines).orElse(List.of()), Optional.empty());
                    added.forEach(lines::remove);
                    return Optional.of(new Day(lines.all())).filter(it -> !it.lines.isEmpty());
                };
        days(account).update(Long.toString(dayOf(added.getFirst().last())), removing);
    }

    /**
     * Up to {@code limit} lines, the latest first. Fails with {@code INVALID} for a wrong cursor.
     */
    AccessTrail.Steps page(DirectoryEntry entry, Optional<String> after, int limit) {
        Matcher cursor = CURSOR.matcher(after.orElse("100001.0"));
        if (!cursor.matches()) {
            throw new MailException(
                    MailError.INVALID, "arguments.after: not the value of next in a page");
        }
        int skipped = Integer.parseInt(cursor.group(2));
        int end = skipped + limit;
        List<TrailLine> lines = read(entry.account(), Long.parseLong(cursor.group(1)), end + 1);
        return new AccessTrail.Steps(
                lines.stream().limit(end).skip(skipped).map(it -> it.shown(entry.login())).toList(),
                lines.size() > end ? Optional.of(cursorAt(end, lines)) : Optional.empty());
    }

    private static String cursorAt(int index, List<TrailLine> lines) {
        long day = dayOf(lines.get(index).last());
        return day
                + "."
                + lines.stream().limit(index).filter(it -> dayOf(it.last()) == day).count();
    }

    /**
     * The lines of a day and of earlier ones. Beyond the first {@code wanted}, some may be missing.
     */
    private List<TrailLine> read(AccountId account, long day, int wanted) {
        List<TrailLine> lines = new ArrayList<>();
        String after = Long.toString(day - 1);
        boolean hasMore = true;
        while (hasMore && lines.size() < wanted) {
            List<Map.Entry<String, Day>> rows = days(account).list(after, DAYS_AT_ONCE);
            for (Map.Entry<String, Day> row : rows) {
                lines.addAll(row.getValue().lines());
                after = row.getKey();
            }
            hasMore = rows.size() == DAYS_AT_ONCE;
        }
        earlier(account)
                .findIfSound(account.toString())
                .ifPresent(row -> row.changes().forEach(it -> lines.add(TrailLine.from(it))));
        lines.removeIf(it -> dayOf(it.last()) < day || isOld(dayOf(it.last())));
        lines.sort(Comparator.comparing(TrailLine::last).reversed());
        return lines;
    }

    /**
     * Deletes the old lines in one slice of the registry. A scan also finds the rows of deleted
     * accounts, and those that a node of 0.4 has left behind when it erased their account.
     *
     * @param pause is called before each change
     */
    void dropOld(DirectorySlice slice, Runnable pause) {
        List<Registry.Row> oldDays = new ArrayList<>();
        List<AccountId> withEarlier = new ArrayList<>();
        registry.forEach(
                slice,
                slice,
                row -> {
                    if (TrailSections.DAYS.has(row.section()) && isOldName(row.name())) {
                        oldDays.add(row);
                    } else if (TrailSections.OF_0_4.has(row.section())) {
                        withEarlier.add(new AccountId(UUID.fromString(row.name())));
                    }
                });
        var guard = new DeletionGuard(registry);
        oldDays.removeIf(it -> guard.keeps(accountOf(it)));
        withEarlier.removeIf(guard::keeps);
        for (Registry.Row row : oldDays) {
            pause.run();
            registry.delete(row);
        }
        for (AccountId account : withEarlier) {
            pause.run();
            if (!earlier(account).deleteIfDamaged(account.toString())) {
                earlier(account).update(account.toString(), row -> row.flatMap(this::withoutOld));
            }
        }
    }

    private static AccountId accountOf(Registry.Row day) {
        return new AccountId(
                UUID.fromString(day.section().substring(day.section().indexOf(' ') + 1)));
    }

    /** The stored lines that could be seen at a time or later, newest first. For a legal hold. */
    public static Stream<TrailLine> shownSince(Instant time, Registry registry, AccountId account) {
        var days = new Table<>(registry, TrailSections.DAYS.of(account), Day.class);
        var earlier =
                new Table<>(registry, TrailSections.OF_0_4.of(account), AccessTrail.Steps.class);
        return Stream.concat(
                        days.stream().flatMap(it -> it.getValue().lines().stream()),
                        earlier.findIfSound(account.toString()).stream()
                                .flatMap(it -> it.changes().stream())
                                .map(TrailLine::from))
                .filter(it -> it.last().plus(Duration.ofDays(TrailLimits.DAYS)).isAfter(time));
    }

    private Optional<AccessTrail.Steps> withoutOld(AccessTrail.Steps row) {
        List<AccessTrail.Step> kept =
                row.changes().stream().filter(it -> !isOld(dayOf(it.time()))).toList();
        return kept.isEmpty()
                ? Optional.empty()
                : Optional.of(new AccessTrail.Steps(kept, Optional.empty()));
    }

    /** A row that is named by no day, as from an edited pack, would otherwise stay for ever. */
    private boolean isOldName(String name) {
        return !name.matches("[0-9]{6}") || isOld(Long.parseLong(name));
    }

    private boolean isOld(long day) {
        return day > dayOf(Clocks.steady(clock).ago(Duration.ofDays(TrailLimits.DAYS)));
    }

    private static long dayOf(Instant time) {
        return LAST_DAY - LocalDate.ofInstant(time, ZoneOffset.UTC).toEpochDay();
    }

    private Table<Day> days(AccountId account) {
        return new Table<>(registry, TrailSections.DAYS.of(account), Day.class);
    }

    private Table<AccessTrail.Steps> earlier(AccountId account) {
        return new Table<>(registry, TrailSections.OF_0_4.of(account), AccessTrail.Steps.class);
    }
}
