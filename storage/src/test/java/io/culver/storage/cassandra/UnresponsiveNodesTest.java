package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Detection of unresponsive nodes. */
class UnresponsiveNodesTest {
    private static final List<String> NODES = List.of("one", "two", "three");

    /** A start time near the overflow of the clock. */
    private static final long START = Long.parseLong("9223372036854775802");

    private static final long PATIENCE = 10;

    private final UnresponsiveNodes<String> nodes = new UnresponsiveNodes<>();

    /**
     * The nodes that are unresponsive at this time, if those in {@code owing} have pending
     * requests.
     */
    private Set<String> at(long now, String... owing) {
        return nodes.unresponsiveSince(
                START + now - PATIENCE, START + now, NODES, Set.of(owing)::contains);
    }

    @Test
    void aNodeWithPendingRequestsAndNoAnswersIsUnresponsive() {
        assertEquals(Set.of(), at(0, "one", "two", "three"));
        nodes.answered("two");
        nodes.answered("three");
        assertEquals(Set.of(), at(9, "one", "two", "three"));
        assertEquals(Set.of("one"), at(10, "one", "two", "three"));
        nodes.answered("one");
        assertEquals(Set.of(), at(11, "one", "two", "three"));
    }

    @Test
    void aNodeWithoutPendingRequestsIsNotUnresponsive() {
        assertEquals(Set.of(), at(0, "one"));
        assertEquals(Set.of(), at(10));
    }

    @Test
    void anIdleNodeHasTheFullTimeToAnswer() {
        nodes.answered("one");
        assertEquals(Set.of(), at(0));
        assertEquals(Set.of(), at(1_000, "one"));
        assertEquals(Set.of(), at(1_009, "one"));
        assertEquals(Set.of("one"), at(1_010, "one"));
    }

    @Test
    void noNodeIsUnresponsiveIfMostAre() {
        assertEquals(Set.of(), at(0, "one", "two"));
        assertEquals(Set.of(), at(10, "one", "two"));
        assertEquals(
                Set.of(),
                nodes.unresponsiveSince(START, START + PATIENCE, List.of("one"), _ -> true));
    }
}
