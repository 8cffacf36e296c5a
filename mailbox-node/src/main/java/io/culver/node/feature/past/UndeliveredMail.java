package io.culver.node.feature.past;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.Undelivered;
import io.culver.model.time.Clocks;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.api.TextForms;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What was sent to accounts and not stored: one row for each account and day. A flood fills only
 * its own day, and then causes no more writes.
 */
public record UndeliveredMail(
        Registry registry, Function<AccountId, Duration> retention, Clock clock) {
    /** Messages of one day, and those of one sender among them. */
    static final int OF_DAY = 100;

    static final int OF_SENDER = 10;

    /**
     * Before the name of an expired day that a legal hold keeps. It sorts before all that is shown,
     * whatever the retention.
     */
    private static final String HELD = "0-";

    /** Also with a longer retention. */
    private static final Duration LONGEST = Duration.ofDays(366);

    private static final Duration BETWEEN_SWEEPS = Duration.ofHours(12);

    /** One message. Of one that was refused before its text was sent, only the sender is known. */
    public record Attempt(
            Instant time,
            Undelivered.Reason reason,
            Optional<PrivateText> from,
            Optional<PrivateText> subject,
            Optional<PrivateText> messageId) {
        private boolean repeats(Attempt other) {
            return equals(
                    new Attempt(time, other.reason, other.from, other.subject, other.messageId));
        }

        boolean hasId(String id) {
            return messageId
                    .filter(it ->
                            it.value().equals(id.strip())
                                    || it.value().equals("<" + id.strip() + ">"))
                    .isPresent();
        }

        String text() {
            // The Message-ID is what undeletes it.
            Optional<PrivateText> id =
                    messageId.filter(_ -> reason == Undelivered.Reason.FORWARDED);
            return time
                    + " "
                    + TextForms.format(reason)
                    + Heading.text(from, subject)
                    + Heading.text(Optional.empty(), id);
        }
    }

    /**
     * The messages of a day, oldest first.
     *
     * @param incomplete whether there were more
     */
    public record Day(List<Attempt> messages, boolean incomplete) {
        private Day plus(Attempt next) {
            if (messages.stream().anyMatch(next::repeats)) {
                return this;
            }
            boolean isFull =
                    messages.size() >= OF_DAY
                            || messages.stream().filter(it -> it.from.equals(next.from)).count()
                                    >= OF_SENDER;
            return isFull
                    ? new Day(messages, true)
                    : new Day(
                            Stream.concat(messages.stream(), Stream.of(next)).toList(), incomplete);
        }
    }

    /** An account that has days. */
    public record Listed(String lastDay) {}

    void add(AccountId account, Undelivered mail) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        var next =
                new Attempt(
                        now,
                        mail.reason(),
                        text(mail.from()),
                        text(mail.subject()),
                        text(mail.messageId()));
        String today = day(now);
        UnaryOperator<Optional<Day>> append =
                row -> {
                    if (row.isEmpty()) {
                        listForSweep(account, today);
                    }
                    return Optional.of(row.orElse(new Day(List.of(), false)).plus(next));
                };
        days(account).update(today, append);
    }

    /** Comes before a new day is stored, as the sweep finds only the days of listed accounts. */
    private void listForSweep(AccountId account, String lastDay) {
        var listed = new Listed(lastDay);
        accounts(sliceOf(account)).put(account.toString(), listed);
    }

    private static Optional<PrivateText> text(String value) {
        return Optional.of(value).filter(it -> !it.isEmpty()).map(PrivateText::new);
    }

    /** The retained messages that match, newest first. */
    Day find(AccountId account, Predicate<Attempt> matches) {
        Instant since = since(account);
        List<Day> days =
                days(account)
                        .list(day(since.minus(Duration.ofDays(1))), (int) LONGEST.toDays() + 1)
                        .stream()
                        .map(Map.Entry::getValue)
                        .toList();
        return new Day(
                days.stream()
                        .flatMap(it -> it.messages.stream())
                        .filter(it -> it.time.isAfter(since) && matches.test(it))
                        .toList()
                        .reversed(),
                days.stream().anyMatch(Day::incomplete));
    }

    List<Attempt> withId(AccountId account, String messageId) {
        return find(account, it -> it.hasId(messageId)).messages.stream()
                .limit(PastLimits.STORIES)
                .toList();
    }

    /** All that is stored, also beyond the retention. Oldest first. */
    public static Stream<Attempt> stored(Registry registry, AccountId account) {
        return new Table<>(registry, PastSections.UNDELIVERED.of(account), Day.class)
                .stream().flatMap(it -> it.getValue().messages.stream());
    }

    private Instant since(AccountId account) {
        return Clocks.steady(clock)
                .ago(Collections.min(List.of(LONGEST, retention.apply(account))));
    }

    Round sweeping() {
        return Round.every(
                        BETWEEN_SWEEPS,
                        "undelivered",
                        pass -> pass.forEachOwn(DirectorySlice.ALL, this::sweep))
                .firstAfter(Duration.ofHours(1));
    }

    void sweep(DirectorySlice slice) {
        Table<Listed> accounts = accounts(slice);
        accounts.stream()
                .forEach(listed ->
                        Cause.MISSING_KEY.skips(() -> sweepAccount(accounts, listed.getKey())));
    }

    /** Deletes the expired days of an account, and its listing if no day is left. */
    private void sweepAccount(Table<Listed> accounts, String key) {
        var account = new AccountId(UUID.fromString(key));
        String firstKept = day(since(account));
        Table<Day> days = days(account);
        boolean isHeld = new DeletionGuard(registry).keeps(account);
        for (var oldest = days.list(isHeld ? HELD + "~" : "", 1);
                !oldest.isEmpty() && oldest.getFirst().getKey().compareTo(firstKept) < 0;
                oldest = days.list(oldest.getFirst().getKey(), 1)) {
            if (isHeld) {
                days.add(HELD + oldest.getFirst().getKey(), oldest.getFirst().getValue());
            }
            days.delete(oldest.getFirst().getKey());
        }
        Predicate<Listed> hasKeptDay = listed -> isHeld || listed.lastDay.compareTo(firstKept) >= 0;
        accounts.update(key, row -> row.filter(hasKeptDay));
    }

    private static String day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
    }

    static DirectorySlice sliceOf(AccountId account) {
        return new DirectorySlice(
                Math.floorMod(account.value().getLeastSignificantBits(), DirectorySlice.COUNT));
    }

    private Table<Day> days(AccountId account) {
        return new Table<>(registry, PastSections.UNDELIVERED.of(account), Day.class);
    }

    private Table<Listed> accounts(DirectorySlice slice) {
        return new Table<>(registry, PastSections.WITH_UNDELIVERED.at(slice.index()), Listed.class);
    }
}
