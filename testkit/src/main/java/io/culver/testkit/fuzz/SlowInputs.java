package io.culver.testkit.fuzz;

import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Makes a slow input a finding of any fuzz target. Fuzzers write short inputs, so a piece of each
 * is repeated: the processor time must then grow about as the length does. For Jazzer, {@code
 * -Dfuzz.target} names the class of the target.
 */
public final class SlowInputs {
    private static final int SHORT = 4_000;

    /** Less processor time is no finding. */
    private static final Duration HARMLESS = Duration.ofMillis(100);

    /** For ten times the length. Quadratic work has 100. */
    private static final int GROWTH = 40;

    /** Compilers and collections only add time, so the best attempt counts. */
    private static final int ATTEMPTS = 5;

    private SlowInputs() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) throws ReflectiveOperationException {
        Method method =
                Class.forName(System.getProperty("fuzz.target"))
                        .getMethod("fuzzerTestOneInput", byte[].class);
        Consumer<byte[]> target = it -> invoke(method, it);
        target.accept(octets);
        check(octets, target);
    }

    private static void invoke(Method target, byte[] octets) {
        try {
            target.invoke(null, (Object) octets);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e.getCause());
        }
    }

    /**
     * Repeats a piece of up to eight octets, which the input's content chooses. Must run on a
     * platform thread.
     */
    public static void check(byte[] input, Consumer<byte[]> target) {
        if (input.length == 0) {
            return;
        }
        var random = new SplittableRandom(Arrays.hashCode(input));
        int start = random.nextInt(input.length);
        int end = Math.min(input.length, start + 1 + random.nextInt(1 << random.nextInt(4)));
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long large = nanos(target, repeated(input, start, end, 10 * SHORT));
            if (large < HARMLESS.toNanos()
                    || large < GROWTH * nanos(target, repeated(input, start, end, SHORT))) {
                return;
            }
        }
        throw new AssertionError(
                "slow if its octets from %s to before %s are repeated".formatted(start, end));
    }

    private static byte[] repeated(byte[] input, int start, int end, int length) {
        var octets = new ByteArrayOutputStream();
        octets.write(input, 0, start);
        while (octets.size() < start + length) {
            octets.write(input, start, end - start);
        }
        octets.write(input, end, input.length - end);
        return octets.toByteArray();
    }

    private static long nanos(Consumer<byte[]> target, byte[] octets) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadCpuTime();
        target.accept(octets);
        return threads.getCurrentThreadCpuTime() - before;
    }
}
