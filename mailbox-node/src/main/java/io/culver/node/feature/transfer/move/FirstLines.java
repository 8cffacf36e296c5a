package io.culver.node.feature.transfer.move;

import java.util.List;
import java.util.stream.Stream;

/** Shortens what an arrival reports, as an account can have thousands of shares. */
final class FirstLines {
    private static final int NAMED = 100;

    private FirstLines() {}

    /**
     * @param what the lines are, in the plural; further ones are only counted
     */
    static List<String> of(List<String> all, String what) {
        return all.size() <= NAMED
                ? List.copyOf(all)
                : Stream.concat(
                                all.stream().limit(NAMED),
                                Stream.of((all.size() - NAMED) + " further " + what))
                        .toList();
    }
}
