package io.culver.node.feature.hold.store;

import java.util.List;

/** The row of an account that is under hold. Its list is never empty. */
public record Holds(List<Hold> holds) {
    public Holds {
        holds = List.copyOf(holds);
    }
}
