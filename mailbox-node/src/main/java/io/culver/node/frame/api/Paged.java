package io.culver.node.frame.api;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.Optional;

/**
 * An operation whose result comes in pages. The result has lists, and {@code Optional<String> next}
 * unless it is the last page. A page may be short, or even empty, before the last one.
 */
public interface Paged {
    /** The help text of {@link #after}. */
    String AFTER = "The value of next in the page before.";

    /** The help text of {@link #limit}. */
    String LIMIT = "The most entries of a page: 1 to 1000, and 100 if it is absent.";

    int MOST = 1000;

    Optional<String> after();

    Optional<Integer> limit();

    /** Whether the command prints each page as it comes. Otherwise it joins all, to sort them. */
    default boolean printsEachPage() {
        return false;
    }

    /** Fails with {@code INVALID} if the limit is out of range. */
    default int pageSize() {
        int size = limit().orElse(100);
        if (size < 1 || size > MOST) {
            throw new MailException(MailError.INVALID, "arguments.limit: give 1 to " + MOST);
        }
        return size;
    }
}
