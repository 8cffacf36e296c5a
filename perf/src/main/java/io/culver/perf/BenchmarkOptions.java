package io.culver.perf;

import io.culver.perf.server.Peer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The options of {@code perf/run}.
 *
 * @param isQuick fewer messages and repetitions, and only measures that compare servers
 * @param isGrowth measures how the cost of commands grows with the mailbox
 * @param isWaits measures what people wait for
 * @param isCosts measures what operations cost a new and a settled server
 * @param isSettledOnly the same for a settled server alone
 * @param checkout has an earlier version to compare with
 * @param messages the number of messages in INBOX; the largest one if the growth is measured
 * @param isOnCassandra whether Culver uses Cassandra instead of the embedded store
 * @param peers the servers to compare with, none if the growth is measured; those that are not
 *     installed are left out
 * @param mbox mail to use instead of generated mail
 * @param only parts of the names of the measures to run, with commas between; empty to run all
 * @param given the options as they were typed, but without the directories of paths
 */
record BenchmarkOptions(
        boolean isQuick,
        boolean isGrowth,
        boolean isWaits,
        boolean isCosts,
        boolean isSettledOnly,
        Optional<Path> checkout,
        int messages,
        boolean isOnCassandra,
        List<Peer> peers,
        Optional<Path> mbox,
        Optional<String> only,
        List<String> given) {
    static final String USAGE =
            "perf/run [--quick] [--growth] [--waits] [--costs] [--settled] [--checkout DIR] [--messages N]"
                    + " [--mail MBOX]"
                    + " [--store embedded|cassandra]"
                    + " [--peers none|dovecot,dovecot-fts,dovecot-preparing,cyrus,james,embedded]"
                    + " [--only MEASURE]";

    private static final int MESSAGES_QUICK = 10_000;
    private static final int MESSAGES_FULL = 100_000;
    private static final int MESSAGES_GROWTH = 1_000_000;

    private static final int MESSAGES_MIN = 200;

    private static final int MESSAGES_MAX = 10_000_000;

    /**
     * @throws IllegalArgumentException with a message for the user
     */
    static BenchmarkOptions parse(List<String> arguments) {
        boolean isQuick = false;
        boolean isGrowth = false;
        boolean isWaits = false;
        boolean isCosts = false;
        boolean isSettledOnly = false;
        Optional<Path> checkout = Optional.empty();
        int messages = 0;
        boolean isOnCassandra = false;
        List<Peer> peers = List.of(Peer.DOVECOT, Peer.CYRUS);
        Optional<Path> mbox = Optional.empty();
        Optional<String> only = Optional.empty();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String option = rest.next();
            switch (option) {
                case "--quick" -> isQuick = true;
                case "--growth" -> isGrowth = true;
                case "--waits" -> isWaits = true;
                case "--costs" -> isCosts = true;
                case "--settled" -> isSettledOnly = true;
                case "--checkout" -> checkout = Optional.of(file(value(option, rest)));
                case "--messages" -> messages = number(option, value(option, rest));
                case "--mail" -> mbox = Optional.of(file(value(option, rest)));
                case "--store" -> isOnCassandra = isCassandra(value(option, rest));
                case "--peers" -> peers = Peer.parse(value(option, rest));
                case "--only" -> only = Optional.of(value(option, rest));
                default -> throw new IllegalArgumentException("unknown option: " + option);
            }
        }
        if (messages == 0) {
            messages =
                    isGrowth
                            ? isQuick ? MESSAGES_FULL : MESSAGES_GROWTH
                            : isQuick || isWaits || isCosts || isSettledOnly
                                    ? MESSAGES_QUICK
                                    : MESSAGES_FULL;
        }
        if (isGrowth) {
            peers = List.of();
        }
        return new BenchmarkOptions(
                isQuick,
                isGrowth,
                isWaits,
                isCosts || isSettledOnly,
                isSettledOnly,
                checkout,
                messages,
                isOnCassandra,
                peers,
                mbox,
                only,
                shown(arguments));
    }

    private static List<String> shown(List<String> arguments) {
        List<String> shown = new ArrayList<>(arguments);
        for (String option : List.of("--mail", "--checkout")) {
            int at = shown.lastIndexOf(option) + 1;
            if (at > 0) {
                shown.set(at, String.valueOf(Path.of(shown.get(at)).getFileName()));
            }
        }
        return shown;
    }

    /** The command line that repeats this run. */
    String command() {
        return ("perf/run " + String.join(" ", given)).strip();
    }

    /** Whether the measure with this name was requested. */
    boolean wants(String measure) {
        return only.map(it -> Arrays.stream(it.split(",")).anyMatch(measure::contains))
                .orElse(true);
    }

    private static String value(String option, Iterator<String> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return rest.next();
    }

    private static int number(String option, String text) {
        int number;
        try {
            number = Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(option + " needs a number, not " + text, e);
        }
        if (number < MESSAGES_MIN || number > MESSAGES_MAX) {
            throw new IllegalArgumentException(
                    option + " takes " + MESSAGES_MIN + " to " + MESSAGES_MAX);
        }
        return number;
    }

    private static Path file(String name) {
        Path file = Path.of(name).toAbsolutePath();
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException("cannot read " + name);
        }
        return file;
    }

    private static boolean isCassandra(String store) {
        return switch (store) {
            case "embedded" -> false;
            case "cassandra" -> true;
            default -> throw new IllegalArgumentException("no such store: " + store);
        };
    }
}
