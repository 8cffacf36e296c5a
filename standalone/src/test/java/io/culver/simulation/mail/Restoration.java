package io.culver.simulation.mail;

import io.culver.model.OpId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Mail that an operator restores from the history, in several changes of a fixed order. */
public final class Restoration {
    /** The number of a change: the state after it determines what is restored. */
    final long planned;

    final Set<OpId> ids = new HashSet<>();

    private final String what;
    private final long invokedAt;
    private final Function<ModelAccount, List<Intent>> plan;
    private final Deque<Operation> steps = new ArrayDeque<>();
    private boolean isOk;
    private long endedAt = Long.MAX_VALUE;

    Restoration(
            String what, long invokedAt, long planned, Function<ModelAccount, List<Intent>> plan) {
        this.what = what;
        this.invokedAt = invokedAt;
        this.planned = planned;
        this.plan = plan;
    }

    /** Generates operation ids like the use case, and records them. */
    public RandomGenerator ids(RandomGenerator random) {
        var high = new ArrayDeque<Long>();
        return () -> {
            long drawn = random.nextLong();
            if (high.isEmpty()) {
                high.add(drawn);
            } else {
                ids.add(new OpId(new UUID(high.remove(), drawn)));
            }
            return drawn;
        };
    }

    /**
     * Records that the operation has ended, and changes nothing more.
     *
     * @param head the number of the last change in the log
     */
    void ended(boolean wasOk, long head) {
        isOk = wasOk;
        endedAt = head;
    }

    void plan(ModelAccount model) {
        for (Intent intent : plan.apply(model)) {
            Operation step = new Operation(what, intent, invokedAt);
            step.endedAt = endedAt;
            steps.add(step);
        }
    }

    /** The next expected change; empty after the last one. */
    Optional<Operation> next() {
        return Optional.ofNullable(steps.poll());
    }

    /** The changes that a successful operation has not made. */
    List<Operation> missing() {
        return isOk ? List.copyOf(steps) : List.of();
    }
}
