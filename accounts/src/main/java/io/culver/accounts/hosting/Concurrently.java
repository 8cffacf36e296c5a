package io.culver.accounts.hosting;

import io.culver.accounts.limits.DomainLimits;
import io.culver.storage.WritePermit;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Runs reads and writes of the store, a few at a time. */
final class Concurrently {
    private Concurrently() {}

    /** The results in the order of the values. */
    static <T, R> List<R> map(Collection<T> values, Function<T, R> step) {
        WritePermit permit = WritePermit.current();
        Function<T, R> permitted = it -> permit.get(() -> step.apply(it));
        return values.size() == 1
                ? values.stream().map(step).toList()
                : values.stream()
                        .gather(Gatherers.mapConcurrent(DomainLimits.AT_ONCE, permitted))
                        .toList();
    }
}
