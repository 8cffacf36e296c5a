package io.culver.perf.measure;

import io.culver.perf.report.Samples;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.testkit.imap.ResponseLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures the time of commands, from the first octet sent to the tagged response. */
final class Timing {
    private static final double NANOS_IN_MILLI = 1_000_000;

    private static final Duration ENOUGH = Duration.ofSeconds(20);

    private Timing() {}

    /** Milliseconds until the tagged response, with any number of untagged ones before it. */
    static double millis(ImapClient client, String command) {
        return millis(() -> run(client, command, _ -> {}));
    }

    static double millis(Runnable action) {
        long begin = System.nanoTime();
        action.run();
        return (System.nanoTime() - begin) / NANOS_IN_MILLI;
    }

    /** Repeats a fast command as these sizes say. */
    static Samples repeat(Sizes sizes, ImapClient client, String command) {
        return repeat(sizes.repetitions(), sizes.repeated(), client, command);
    }

    /** Repeats a command, and stops early after {@link #ENOUGH}. */
    static Samples repeat(int repetitions, ImapClient client, String command) {
        return repeat(repetitions, Duration.ZERO, client, command);
    }

    /** Repeats a command this often, and for at least this time. */
    static Samples repeat(int repetitions, Duration least, ImapClient client, String command) {
        List<Double> millis = new ArrayList<>();
        long begin = System.nanoTime();
        long time;
        do {
            millis.add(millis(client, command));
            time = System.nanoTime() - begin;
        } while (time < (millis.size() < repetitions ? ENOUGH : least).toNanos());
        return Samples.of(millis);
    }

    /**
     * Runs a command.
     *
     * @throws IllegalStateException if the response is not OK
     */
    static void run(ImapClient client, String command, Consumer<ResponseLine> untagged) {
        ResponseLine tagged = client.command(command, untagged);
        var _ = new Response(List.of(), tagged).orThrow();
    }

    static double seconds(Duration duration) {
        return duration.toNanos() / (NANOS_IN_MILLI * 1000);
    }
}
