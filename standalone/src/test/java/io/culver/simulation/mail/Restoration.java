package io.culver.simulation.mail;

import io.culver.model.OpId;
import java.util.ArrayDeque;
import java.util.ArrayList;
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

    private final String folder;
    private final long invokedAt;
    private final Function<ModelAccount, List<Intent>> plan;
    private final Deque<Operation> steps = new ArrayDeque<>();

    /** The email ids outside the new folder, in each state while the operation ran. */
    private final List<Set<Long>> emailsOutside = new ArrayList<>();

    private boolean isOk;
    private long endedAt = Long.MAX_VALUE;

    Restoration(
            String folder,
            long invokedAt,
            long planned,
            Function<ModelAccount, List<Intent>> plan) {
        this.folder = folder;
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
            Operation step = new Operation(folder, intent, invokedAt);
            step.endedAt = endedAt;
            steps.add(step);
        }
    }

    /** Notes the state after a change. */
    void observe(long seq, ModelAccount model) {
        if (invokedAt <= seq && seq <= endedAt) {
            emailsOutside.add(model.emailsOutside(folder));
        }
    }

    /**
     * Whether a message may come back with this email id. It gets a new one if the account still
     * has it, which clients can change between the operation's read and its write.
     */
    boolean mayRestoreAs(long original, long email) {
        boolean isDuplicate = email != original;
        return emailsOutside.stream().anyMatch(it -> it.contains(original) == isDuplicate);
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
