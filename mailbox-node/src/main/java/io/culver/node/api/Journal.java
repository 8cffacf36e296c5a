package io.culver.node.api;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Numbered records in one section of the registry, of which the latest are kept. An append is one
 * conditional write of the head, which has the last page. Full pages replace each other in a ring,
 * so nothing is deleted. Thread-safe.
 *
 * @param pages the size of the ring, which must never change
 */
public record Journal(Table<Page> rows, int pages) {
    /** Entries of a page. It is stored. */
    public static final int PAGE = 25;

    private static final String HEAD = "head";

    /** Bounds the size of the head. */
    private static final int INTENTS = 200;

    /**
     * Consecutive entries.
     *
     * @param before the number of the entry before them
     * @param intents in the head: entries for changes that have begun
     */
    public record Page(long before, List<RawJson> entries, List<RawJson> intents) {
        private static final Page NONE = new Page(0, List.of(), List.of());

        public long last() {
            return before + entries.size();
        }
    }

    public record Numbered(long number, RawJson entry) {}

    public Page head() {
        return rows.find(HEAD).orElse(Page.NONE);
    }

    public void append(RawJson entry) {
        change(head -> plus(head, entry, head.intents));
    }

    /** Stores an entry before its change is made, so that a crash cannot lose it. */
    public void intend(RawJson entry) {
        change(head -> {
            if (head.intents.size() >= INTENTS) {
                throw new MailException(
                        MailError.UNAVAILABLE, "too many changes at once: try again");
            }
            return new Page(head.before, head.entries, with(head.intents, entry));
        });
    }

    /** Removes an intent, and appends its entry if the change was made. */
    public void settle(RawJson entry, boolean isMade) {
        change(head -> {
            List<RawJson> others = head.intents.stream().filter(it -> !it.equals(entry)).toList();
            return isMade && !head.entries.contains(entry)
                    ? plus(head, entry, others)
                    : new Page(head.before, head.entries, others);
        });
    }

    private void change(UnaryOperator<Page> change) {
        var _ = rows.update(HEAD, head -> Optional.of(change.apply(head.orElse(Page.NONE))));
    }

    private Page plus(Page head, RawJson entry, List<RawJson> intents) {
        if (head.entries.size() < PAGE) {
            return new Page(head.before, with(head.entries, entry), intents);
        }
        var full = new Page(head.before, head.entries, List.of());
        var _ =
                rows.update(
                        slot(head.before),
                        row ->
                                row.filter(it -> it.before > full.before)
                                        .or(() -> Optional.of(full)));
        return new Page(head.last(), List.of(entry), intents);
    }

    private static List<RawJson> with(List<RawJson> entries, RawJson next) {
        return Stream.concat(entries.stream(), Stream.of(next)).toList();
    }

    private String slot(long before) {
        return Long.toString(before / PAGE % pages);
    }

    /**
     * Up to {@code limit} entries after a number. Their numbers have gaps where pages are replaced
     * or damaged.
     */
    public List<Numbered> after(long number, int limit) {
        Page head = head();
        return LongStream.rangeClosed(
                        Math.max(Math.max(0, number) / PAGE, head.before / PAGE - pages),
                        head.before / PAGE)
                .map(it -> it * PAGE)
                .boxed()
                .flatMap(before ->
                        before == head.before
                                ? Stream.of(head)
                                : rows
                                        .findIfSound(slot(before))
                                        .filter(it -> it.before == before)
                                        .stream())
                .flatMap(page ->
                        IntStream.range(0, page.entries.size())
                                .mapToObj(i ->
                                        new Numbered(page.before + i + 1, page.entries.get(i))))
                .filter(it -> it.number > number)
                .limit(limit)
                .toList();
    }

    public void delete() {
        rows.stream().forEach(it -> rows.delete(it.getKey()));
        rows.delete(HEAD);
    }
}
