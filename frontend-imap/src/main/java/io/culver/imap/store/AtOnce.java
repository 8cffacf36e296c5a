package io.culver.imap.store;

import io.culver.imap.limits.FrontendLimits;
import io.culver.proto.log.LogFacts;
import io.opentelemetry.context.Context;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Reads several accounts at the same time, so that a command does not wait for each in turn. */
public final class AtOnce {
    private AtOnce() {}

    /**
     * The results in the order of the values. A failure, or an early end of the stream, interrupts
     * the reads that are under way.
     *
     * @param read must change nothing, and may run on another thread
     */
    public static <T, R> Stream<R> read(Collection<T> values, Function<T, R> read) {
        if (values.size() <= 1) {
            return values.stream().map(read);
        }
        LogFacts facts = LogFacts.current();
        Function<T, R> traced = Context.current().wrapFunction(read);
        Function<T, R> logged =
                value -> {
                    facts.apply();
                    return traced.apply(value);
                };
        return values.stream()
                .gather(Gatherers.mapConcurrent(FrontendLimits.ACCOUNTS_AT_ONCE, logged));
    }
}
