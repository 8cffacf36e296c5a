package io.culver.node.feature.standby.link;

import io.culver.mailbox.owner.Parallel;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Works on {@link SiteLimits#AT_ONCE} values at the same time. */
public final class Together {
    private static final ScopedValue<Boolean> IN_TURN = ScopedValue.newInstance();

    private Together() {}

    /**
     * Runs work whose steps are taken one after the other, so that a simulation decides their
     * order.
     */
    public static void inTurn(Runnable work) {
        ScopedValue.where(IN_TURN, true).run(work);
    }

    public static boolean isInTurn() {
        return IN_TURN.isBound();
    }

    /** After a failure, begins no further step, waits for the others, and throws it. */
    public static <T, R> List<R> map(List<T> values, Function<T, R> step) {
        if (values.size() <= 1 || IN_TURN.isBound()) {
            return values.stream().map(step).toList();
        }
        var next = new AtomicInteger();
        var results = new AtomicReferenceArray<R>(values.size());
        Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();

        var _ =
                Parallel.map(
                        Thread::startVirtualThread,
                        values.subList(0, Math.min(values.size(), SiteLimits.AT_ONCE)),
                        _ -> {
                            try {
                                for (int i = next.getAndIncrement();
                                        i < values.size() && failures.isEmpty();
                                        i = next.getAndIncrement()) {
                                    results.set(i, step.apply(values.get(i)));
                                }
                            } catch (RuntimeException failure) {
                                failures.add(failure);
                            }
                            return true;
                        });
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
        return IntStream.range(0, values.size()).mapToObj(results::get).toList();
    }

    public static <T> void forEach(List<T> values, Consumer<T> step) {
        var _ =
                map(
                        values,
                        it -> {
                            step.accept(it);
                            return true;
                        });
    }
}
