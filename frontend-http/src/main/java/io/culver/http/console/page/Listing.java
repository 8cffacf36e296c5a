package io.culver.http.console.page;

import io.culver.http.console.frame.Visit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The entries of one page of the console. An operation's pages can be short or empty, so it joins
 * several of them.
 *
 * @param next where the next page continues
 */
public record Listing<E>(List<E> entries, Optional<String> next) {
    static final int SIZE = 50;

    /** Bounds the work for one page if a filter finds little. The reader can then continue. */
    static final int MAX_CALLS = 20;

    /** Reads up to {@code limit} entries. */
    interface Source<E> {
        Listing<E> read(Optional<String> after, Optional<Integer> limit);
    }

    static <E> Listing<E> of(Optional<String> after, int size, Source<E> source) {
        List<E> entries = new ArrayList<>();
        Optional<String> next = after;
        int calls = 0;
        do {
            Listing<E> part = source.read(next, Optional.of(size - entries.size()));
            entries.addAll(part.entries());
            next = part.next();
        } while (next.isPresent() && entries.size() < size && ++calls < MAX_CALLS);
        return new Listing<>(entries, next);
    }

    /** The page that the request names. */
    static <E> Listing<E> of(Visit visit, Source<E> source) {
        return of(visit.form().optional("after", String.class), SIZE, source);
    }
}
