package io.culver.perf.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of {@code perf/cluster}.
 *
 * @param time after which no row warms up any longer
 * @param rounds the measured ones of each row
 * @param hasProxy whether statements are counted
 * @param delay of a round trip from the front end to the mailbox node, and from there to Cassandra
 * @param chunkLengths in KiB; this version runs once with each
 */
record ClusterOptions(
        List<Row> rows,
        boolean isQuick,
        Duration time,
        int rounds,
        int messages,
        int replicas,
        Optional<Path> mail,
        Optional<Path> checkout,
        boolean hasJames,
        boolean hasEncrypted,
        boolean hasProxy,
        Duration delay,
        List<Integer> chunkLengths) {
    static final String USAGE =
            "perf/cluster [--quick] [--only ROW,…] [--minutes N] [--rounds N] [--mail MBOX]"
                    + " [--messages N] [--checkout DIR]"
                    + " [--james] [--encrypted] [--replicas N] [--chunk-length KIB,…]"
                    + " [--no-proxy] [--delay MS]";

    /** About when the row {@code late-poll} is due. */
    private static final int MINUTES = 18;

    private static final int ROUNDS = 3;
    private static final int MESSAGES = 2_000;

    ClusterOptions {
        rows = List.copyOf(rows);
        chunkLengths = List.copyOf(chunkLengths);
        if (delay.isPositive() && (hasJames || !hasProxy)) {
            throw new IllegalArgumentException("--delay needs the proxy, and is only for Culver");
        }
        if (messages < MESSAGES || messages % ImapUsers.ENVELOPES != 0) {
            throw new IllegalArgumentException("--messages takes whole thousands from 2000 on");
        }
        if (hasJames && replicas > 1) {
            throw new IllegalArgumentException("James is measured with one replica only");
        }
        if (hasJames && rows.stream().noneMatch(Row::suitsJames)) {
            throw new IllegalArgumentException("James has none of these rows");
        }
    }

    /**
     * Reads the options.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    static ClusterOptions parse(List<String> arguments) {
        Set<Row> only = EnumSet.noneOf(Row.class);
        boolean isQuick = false;
        boolean hasJames = false;
        boolean hasEncrypted = false;
        int minutes = MINUTES;
        int rounds = ROUNDS;
        int messages = MESSAGES;
        int replicas = 1;
        boolean hasProxy = true;
        int delay = 0;
        Optional<Path> mail = Optional.empty();
        Optional<Path> checkout = Optional.empty();
        List<Integer> chunkLengths = List.of();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String option = rest.next();
            switch (option) {
                case "--quick" -> isQuick = true;
                case "--james" -> hasJames = true;
                case "--encrypted" -> hasEncrypted = true;
                case "--no-proxy" -> hasProxy = false;
                case "--delay" -> delay = whole(option, value(option, rest), 100);
                case "--only" -> values(option, rest).map(Row::parse).forEach(only::add);
                case "--minutes" -> minutes = whole(option, value(option, rest), 600);
                case "--rounds" -> rounds = whole(option, value(option, rest), 25);
                case "--messages" -> messages = whole(option, value(option, rest), 10_000);
                case "--replicas" -> replicas = whole(option, value(option, rest), 5);
                case "--mail" -> mail = Optional.of(having(value(option, rest), ""));
                case "--checkout" -> checkout = Optional.of(having(value(option, rest), "culver"));
                case "--chunk-length" ->
                        chunkLengths =
                                values(option, rest)
                                        .map(ClusterOptions::chunkLength)
                                        .distinct()
                                        .toList();
                default -> throw new IllegalArgumentException("unknown option: " + option);
            }
        }
        return new ClusterOptions(
                only.isEmpty() ? usual(isQuick) : List.copyOf(only),
                isQuick,
                Duration.ofMinutes(isQuick ? 0 : minutes),
                rounds,
                messages,
                replicas,
                mail,
                checkout,
                hasJames,
                hasEncrypted,
                hasProxy && replicas == 1, // the driver would reach the other nodes without it
                Duration.ofMillis(delay),
                chunkLengths);
    }

    private static List<Row> usual(boolean isQuick) {
        return Stream.of(Row.values()).filter(it -> !isQuick || it != Row.LATE_POLL).toList();
    }

    private static String value(String option, Iterator<String> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return rest.next();
    }

    private static Stream<String> values(String option, Iterator<String> rest) {
        return Stream.of(value(option, rest).split(",", -1));
    }

    private static int whole(String option, String text, int most) {
        int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        if (number < 1 || number > most) {
            throw new IllegalArgumentException(
                    option + " takes a number from 1 to " + most + ", not " + text);
        }
        return number;
    }

    private static int chunkLength(String text) {
        int length = whole("--chunk-length", text, 1024);
        if (Integer.bitCount(length) != 1) {
            throw new IllegalArgumentException("--chunk-length takes powers of two, not " + text);
        }
        return length;
    }

    private static Path having(String name, String file) {
        Path path = Path.of(name).toAbsolutePath();
        if (!Files.isRegularFile(path.resolve(file))) {
            throw new IllegalArgumentException("there is no file " + path.resolve(file));
        }
        return path;
    }

    boolean hasAny(Row... some) {
        return Stream.of(some).anyMatch(rows::contains);
    }

    /** A number of accounts or units, of which a quick run takes a tenth. */
    int size(int usual) {
        return isQuick ? usual / 10 : usual;
    }
}
