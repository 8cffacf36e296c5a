package io.culver.imap.protocol;

import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.WordMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** The elements of one production that extensions add to. Immutable after start-up. */
public final class Registry<T extends Named> {

    private final WordMap<T> byName = new WordMap<>();

    void add(T element) {
        byName.add(element.name(), element);
    }

    /** The elements by name. */
    public WordMap<T> byName() {
        return byName;
    }

    /**
     * Parses {@code "(" element *(SP element) ")"}; a duplicate is an error.
     *
     * @param what names an element in error messages
     * @param rest parses what follows the name of an element
     */
    public <R> List<R> readEach(
            ArgumentReader in, String what, BiFunction<T, ArgumentReader, R> rest) {
        Set<String> names = new HashSet<>();
        List<R> read =
                in.list(() -> {
                    T element = in.keyword(byName).orElseThrow(() -> in.error(what));
                    if (!names.add(element.name())) {
                        throw in.error(element.name() + " once");
                    }
                    return rest.apply(element, in);
                });
        if (read.isEmpty()) {
            throw in.error(what);
        }
        return read;
    }
}
