package io.culver.perf.measure;

import java.time.Duration;
import java.util.Locale;

/**
 * The sizes of all measures.
 *
 * @param messages the number of messages in INBOX
 * @param batch the number of messages changed by one STORE, COPY or EXPUNGE, and searched in loads
 * @param appends the number of different messages that are appended
 * @param connections the number of connections in IDLE at the same time
 * @param repetitions how often commands that take milliseconds are repeated at least
 * @param repeated the time for which they are repeated at least, in which a JVM compiles
 * @param restarts how often a server is restarted for each figure of a cold server
 * @param warmUp the time for which several clients work before they are measured
 * @param load the time for which several clients are measured
 * @param coldLoad the time for which they are measured after a restart
 */
public record Sizes(
        int messages,
        int batch,
        int appends,
        int connections,
        int repetitions,
        Duration repeated,
        int restarts,
        Duration warmUp,
        Duration load,
        Duration coldLoad) {
    private static final Duration FIRST = Duration.ofSeconds(30);
    private static final Duration REPEATED = Duration.ofSeconds(1);

    /** Repetitions of commands that take seconds. */
    static final int FEW = 3;

    /** The number of messages that the targets are defined for. */
    private static final int BATCH = 10_000;

    public static Sizes quick(int messages) {
        return new Sizes(
                messages,
                Math.min(messages, BATCH),
                800,
                300,
                10,
                REPEATED,
                1,
                Duration.ofSeconds(5),
                Duration.ofSeconds(4),
                FIRST);
    }

    public static Sizes full(int messages) {
        return new Sizes(
                messages,
                Math.min(messages, BATCH),
                4_000,
                1_000,
                100,
                REPEATED,
                FEW,
                Duration.ofSeconds(10),
                Duration.ofSeconds(25),
                FIRST);
    }

    /** These sizes with another time before the measured one. */
    public Sizes withWarmUp(Duration time) {
        return new Sizes(
                messages,
                batch,
                appends,
                connections,
                repetitions,
                repeated,
                restarts,
                time,
                load,
                coldLoad);
    }

    /** Several clients that work for the time of this run. */
    Load load(int clients) {
        return new Load(clients, warmUp, load);
    }

    /** The first messages of INBOX, as a sequence set. */
    String first(int count) {
        return "1:" + Math.min(messages, count);
    }

    /** Formats a number with thousands separators. */
    static String grouped(int number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
