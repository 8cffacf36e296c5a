package io.culver.node.frame.api;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Numbered records in one section of the registry, of which the latest are kept. An append is one
 * conditional write of the head, which has the last page. Full pages replace each other in a ring,
 * and are deleted only when they {@link #expire}. Thread-safe.
 *
 * @param pages the size of the ring, which must never change
 */
public record Journal(Table<Page> rows, int pages) {
    /** Entries of a page. It is stored. */
    public static final int PAGE = 25;

    /** How often old entries are deleted. */
    public static final Duration BETWEEN_EXPIRIES = Duration.ofHours(12);

    private static final String HEAD = "head";

    /** Bounds the size of the head. */
    private static final int INTENTS = 200;

    /**
     * Consecutive entries.
     *
     * @param before the number of the entry before them
     * @param intents in the head: entries for changes that have begun
     * @param gaps in the head, ascending. Version 0.4 ignores and drops them
     */
    public record Page(long before, List<RawJson> entries, List<RawJson> intents, List<Gap> gaps) {
        private static final Page NONE = new Page(0, List.of(), List.of(), List.of());

        public long last() {
            return before + entries.size();
        }

        /** Of the head: how many entries were appended after this number, and have not expired. */
        public long countAfter(long number) {
            long missing =
                    gaps.stream()
                            .mapToLong(it -> Math.max(0, it.last - Math.max(it.after, number)))
                            .sum();
            return last() - number - missing;
        }

        /** Of the head: the highest number up to this one that is in no gap. */
        private long atOrBefore(long number) {
            long found = number;
            for (Gap gap : gaps.reversed()) {
                if (found > gap.after && found <= gap.last) {
                    found = gap.after;
                }
            }
            return found;
        }

        private Stream<Numbered> numbered() {
            return IntStream.range(0, entries.size())
                    .mapToObj(i -> new Numbered(before + i + 1, entries.get(i)));
        }
    }

    /** Numbers that were skipped, or whose entries have expired. */
    public record Gap(long after, long last) {}

    /**
     * The fields of an entry that name nobody. They stay in its place until its whole page has
     * expired, and include all that version 0.4 needs to read the page.
     */
    public interface Remnant {
        Instant time();
    }

    public record Numbered(long number, RawJson entry) {}

    public Page head() {
        return rows.find(HEAD).orElse(Page.NONE);
    }

    public void append(RawJson entry) {
        change(head -> plus(head, entry, head.intents, 0));
    }

    /** Stores an entry before its change is made, so that a crash cannot lose it. */
    public void intend(RawJson entry) {
        change(head -> {
            if (head.intents.size() >= INTENTS) {
                throw new MailException(
                        MailError.UNAVAILABLE, "too many changes at once: try again");
            }
            return new Page(head.before, head.entries, with(head.intents, entry), head.gaps);
        });
    }

    /**
     * Removes an intent, and appends its entry if the change was made.
     *
     * @param floor the entry gets a number above this one
     */
    public void settle(RawJson entry, boolean isMade, long floor) {
        change(head -> {
            List<RawJson> others = head.intents.stream().filter(it -> !it.equals(entry)).toList();
            return isMade && !head.entries.contains(entry)
                    ? plus(head, entry, others, floor)
                    : new Page(head.before, head.entries, others, head.gaps);
        });
    }

    private void change(UnaryOperator<Page> change) {
        rows.update(HEAD, head -> Optional.of(change.apply(head.orElse(Page.NONE))));
    }

    private Page plus(Page head, RawJson entry, List<RawJson> intents, long floor) {
        boolean skips = head.last() < floor;
        if (head.entries.size() < PAGE && !skips) {
            return new Page(head.before, with(head.entries, entry), intents, head.gaps);
        }
        var closed = new Page(head.before, head.entries, List.of(), List.of());
        UnaryOperator<Optional<Page>> later =
                row -> row.filter(it -> it.last() > closed.last()).or(() -> Optional.of(closed));
        rows.update(slot(head.before), later);
        if (!skips) {
            return new Page(head.last(), List.of(entry), intents, head.gaps);
        }
        // Whole turns of the ring are skipped, so that the oldest page is still replaced first.
        long turn = (long) PAGE * pages;
        long before = head.before + PAGE + Math.ceilDiv(floor - head.before, turn) * turn;
        return new Page(
                before, List.of(entry), intents, with(head.gaps, new Gap(head.last(), before)));
    }

    private static <T> List<T> with(List<T> entries, T next) {
        return Stream.concat(entries.stream(), Stream.of(next)).toList();
    }

    private String slot(long before) {
        return Long.toString(before / PAGE % pages);
    }

    /**
     * Up to {@code limit} entries after a number. Their numbers have gaps where pages are replaced
     * or damaged, and where numbers were skipped.
     */
    public List<Numbered> after(long number, int limit) {
        Page head = head();
        return pagesAfter(Math.max(0, number), head).stream()
                .flatMap(before -> page(before, head).stream())
                .flatMap(Page::numbered)
                .filter(it -> it.number > number && head.atOrBefore(it.number) == it.number)
                .limit(limit)
                .toList();
    }

    /**
     * The {@link Page#before} of each page that may have later entries, ascending. Reads nothing.
     */
    private List<Long> pagesAfter(long number, Page head) {
        List<Long> found = new ArrayList<>();
        long last = head.last();
        while (last > number && found.size() <= pages) {
            long before = (last - 1) / PAGE * PAGE;
            found.add(before);
            last = head.atOrBefore(before);
        }
        return found.reversed();
    }

    private Optional<Page> page(long before, Page head) {
        return before == head.before
                ? Optional.of(head)
                : rows.findIfSound(slot(before)).filter(it -> it.before == before);
    }

    /**
     * Deletes the entries from before a time. The others keep their numbers. Reads all pages, and
     * writes only those that have such entries.
     */
    public <R extends Record & Remnant> void expire(Instant time, Class<R> type) {
        Map<String, Long> lastExpired = new HashMap<>();
        rows.stream()
                .forEach(row ->
                        lastBefore(time, row.getValue(), type)
                                .ifPresent(it -> lastExpired.put(row.getKey(), it)));
        if (lastExpired.isEmpty()) {
            return;
        }
        long last = Collections.max(lastExpired.values());
        // The head goes first, as its gap hides the remnants.
        rows.update(HEAD, head -> head.map(it -> blanked(withGapUpTo(last, it), last, type)));
        lastExpired.remove(HEAD);
        for (String slot : lastExpired.keySet()) {
            rows.update(
                    slot,
                    row -> row.filter(it -> it.last() > last).map(it -> blanked(it, last, type)));
        }
    }

    private static <R extends Record & Remnant> OptionalLong lastBefore(
            Instant time, Page page, Class<R> type) {
        return page.numbered()
                .filter(it -> RecordJson.readResult(type, it.entry.text()).time().isBefore(time))
                .mapToLong(Numbered::number)
                .max();
    }

    private static Page withGapUpTo(long last, Page head) {
        long end = Math.min(last, head.last()); // a restored page can be ahead of the head
        List<Gap> gaps = new ArrayList<>();
        for (Gap gap : head.gaps) {
            if (gap.after <= end) {
                end = Math.max(end, gap.last);
            } else {
                gaps.add(gap);
            }
        }
        gaps.addFirst(new Gap(0, end));
        return new Page(head.before, head.entries, head.intents, gaps);
    }

    private static Page blanked(Page page, long last, Class<? extends Record> remnant) {
        UnaryOperator<RawJson> blank =
                it -> new RawJson(RecordJson.write(RecordJson.readResult(remnant, it.text())));
        List<RawJson> entries =
                page.numbered()
                        .map(it -> it.number <= last ? blank.apply(it.entry) : it.entry)
                        .toList();
        return new Page(page.before, entries, page.intents, page.gaps);
    }

    public void delete() {
        rows.stream().forEach(it -> rows.delete(it.getKey()));
        rows.delete(HEAD);
    }
}
