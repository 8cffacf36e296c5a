package io.culver.mailbox.domain;

import io.culver.model.Computing;
import io.culver.model.Flags;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchCriteria.DateOf;
import io.culver.model.UidSet;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Evaluates SEARCH criteria on a mailbox's messages. The search service or a scan evaluates text
 * criteria and supplies the matching email ids. RFC 9051 §6.4.4
 */
public final class Criteria {
    private final Function<SearchCriteria, LongPredicate> text;

    /**
     * Creates an evaluator.
     *
     * @param text returns, for each criterion of {@link #textOf}, a test for email ids. Each search
     *     requests a new one and calls it in the order of the mailbox.
     */
    public Criteria(Function<SearchCriteria, LongPredicate> text) {
        this.text = text;
    }

    /**
     * The result of a search.
     *
     * @param highestModSeq of the matches; zero if there are none. RFC 7162 §3.1.5
     */
    public record Matches(UidSet uids, ModSeq highestModSeq) {}

    /** The text criteria in these criteria: HEADER, BODY and TEXT, fuzzy or not. */
    public static Set<SearchCriteria> textOf(SearchCriteria criteria) {
        Set<SearchCriteria> found = new LinkedHashSet<>();
        leaves(criteria).filter(Criteria::isText).forEach(found::add);
        return found;
    }

    /**
     * Criteria without text that match every message which these criteria could match: to limit the
     * messages whose text must be searched.
     */
    public static SearchCriteria withoutText(SearchCriteria criteria) {
        return bound(criteria, new SearchCriteria.All());
    }

    /** Replaces each text criterion by {@code text}, and under NOT by its opposite. */
    private static SearchCriteria bound(SearchCriteria criteria, SearchCriteria text) {
        return switch (criteria) {
            case SearchCriteria.Not(var inner) ->
                    new SearchCriteria.Not(bound(inner, new SearchCriteria.Not(text)));
            case SearchCriteria.Or(var left, var right) ->
                    new SearchCriteria.Or(bound(left, text), bound(right, text));
            case SearchCriteria.And(var all) ->
                    new SearchCriteria.And(all.stream().map(it -> bound(it, text)).toList());
            case SearchCriteria leaf -> isText(leaf) ? text : leaf;
        };
    }

    private static Stream<SearchCriteria> leaves(SearchCriteria criteria) {
        return switch (criteria) {
            case SearchCriteria.Not(var inner) -> leaves(inner);
            case SearchCriteria.Or(var left, var right) ->
                    Stream.concat(leaves(left), leaves(right));
            case SearchCriteria.And(var all) -> all.stream().flatMap(Criteria::leaves);
            case SearchCriteria leaf -> Stream.of(leaf);
        };
    }

    private static boolean isText(SearchCriteria leaf) {
        return switch (leaf) {
            case SearchCriteria.OfText _, SearchCriteria.Casemap _, SearchCriteria.Fuzzy _ -> true;
            case SearchCriteria _ -> false;
        };
    }

    /** The messages that match. */
    public Matches search(Messages messages, SearchCriteria criteria) {
        UidSet.Builder uids = UidSet.builder();
        long highest = 0;
        for (SelectedRows selected : select(messages, criteria)) {
            Segment segment = selected.segment();
            BitSet rows = selected.rows();
            for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
                uids.add(segment.uid(row));
                highest = Math.max(highest, segment.rawModSeq(row));
            }
        }
        return new Matches(uids.build(), new ModSeq(highest));
    }

    /**
     * The matching messages by segment, a part of the mailbox; segments without a match are left
     * out.
     */
    public List<SelectedRows> select(Messages messages, SearchCriteria criteria) {
        RowSearch search = compile(criteria);
        List<SelectedRows> selected = new ArrayList<>();
        for (int i = 0; i < messages.segments().size(); i++) {
            Segment segment = messages.segments().get(i);
            Computing.giveWay();
            BitSet rows = search.rows(segment);
            if (!rows.isEmpty()) {
                selected.add(new SelectedRows(i, segment, rows));
            }
        }
        return selected;
    }

    /** Compiled criteria, evaluated for one segment at a time. */
    private interface RowSearch {
        /** The matching rows. The caller may modify the set. */
        BitSet rows(Segment segment);
    }

    private RowSearch compile(SearchCriteria criteria) {
        return switch (criteria) {
            case SearchCriteria.All _ -> Segment::allRows;
            case SearchCriteria.HasFlag(var flag) -> flags(it -> it.contains(flag));
            case SearchCriteria.InUids(var uids) -> uids(uids.ranges());
            case SearchCriteria.LargerThan(var size) ->
                    rows((segment, row) -> segment.contents().sizes[row] > size.octets());
            case SearchCriteria.SmallerThan(var size) ->
                    rows((segment, row) -> segment.contents().sizes[row] < size.octets());
            case SearchCriteria.Before(var of, var date) ->
                    days(of, date, (day, searched) -> day < searched);
            case SearchCriteria.On(var of, var date) ->
                    days(of, date, (day, searched) -> day == searched);
            case SearchCriteria.Since(var of, var date) ->
                    days(of, date, (day, searched) -> day >= searched);
            case SearchCriteria.HasEmail(var email) ->
                    rows((segment, row) -> segment.contents().emails[row] == email.value());
            case SearchCriteria.InThread(var thread) ->
                    rows((segment, row) -> segment.contents().threads[row] == thread.value());
            case SearchCriteria.ReceivedUntil(var moment) ->
                    received(seconds -> seconds <= moment.getEpochSecond());
            case SearchCriteria.ReceivedFrom(var moment) ->
                    received(seconds -> seconds >= moment.getEpochSecond());
            case SearchCriteria.ChangedSince(var modSeq) ->
                    rows((segment, row) -> segment.rawModSeq(row) >= modSeq.value());
            case SearchCriteria.OfText _, SearchCriteria.Casemap _, SearchCriteria.Fuzzy _ -> {
                LongPredicate emails = text.apply(criteria);
                yield rows((segment, row) -> emails.test(segment.contents().emails[row]));
            }
            case SearchCriteria.Not(var inner) -> not(compile(inner));
            case SearchCriteria.Or(var left, var right) -> or(compile(left), compile(right));
            case SearchCriteria.And(var all) -> and(all.stream().map(this::compile).toList());
        };
    }

    private static RowSearch uids(List<UidSet.Range> ranges) {
        return segment -> segment.contents().rowsOf(ranges);
    }

    private static RowSearch flags(Predicate<Flags> test) {
        return segment -> segment.flags().rowsWhere(test);
    }

    private interface RowTest {
        boolean test(Segment segment, int row);
    }

    private static RowSearch rows(RowTest test) {
        return segment -> {
            Computing.giveWay();
            BitSet rows = new BitSet(segment.count());
            for (int row = 0; row < segment.count(); row++) {
                if (test.test(segment, row)) {
                    rows.set(row);
                }
            }
            return rows;
        };
    }

    private interface DayTest {
        boolean test(long day, long searched);
    }

    /** A message without a date matches no date criterion. */
    private static RowSearch days(DateOf of, LocalDate date, DayTest test) {
        long searched = date.toEpochDay();
        return switch (of) {
            case SAVING -> rows((segment, row) -> test.test(segment.savedDay(row), searched));
            case ARRIVAL -> rows((segment, row) -> test.test(segment.arrivalDay(row), searched));
            case SENDING ->
                    rows((segment, row) -> {
                        int day = segment.contents().sentDays[row];
                        return day != ContentColumns.NO_DAY && test.test(day, searched);
                    });
        };
    }

    private static RowSearch received(LongPredicate test) {
        return rows((segment, row) -> test.test(segment.contents().seconds[row]));
    }

    private static RowSearch not(RowSearch inner) {
        return segment -> {
            BitSet rows = inner.rows(segment);
            rows.flip(0, segment.count());
            return rows;
        };
    }

    private static RowSearch or(RowSearch left, RowSearch right) {
        return segment -> {
            BitSet rows = left.rows(segment);
            rows.or(right.rows(segment));
            return rows;
        };
    }

    private static RowSearch and(List<RowSearch> all) {
        return segment -> {
            BitSet rows = segment.allRows();
            for (RowSearch it : all) {
                if (!rows.isEmpty()) {
                    rows.and(it.rows(segment));
                }
            }
            return rows;
        };
    }
}
