package io.culver.faults.nemesis;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of {@code faults/storm}.
 *
 * @param command the command line without seed, files and password, which differ between
 *     repetitions
 * @param endpoints the addresses of running servers; empty to start a cluster
 * @param isOnce whether the storm ends when each fault was injected once
 * @param check a history to check instead of running a storm
 */
record StormOptions(
        String command,
        ClusterSetting cluster,
        List<InetSocketAddress> endpoints,
        boolean isTls,
        String password,
        List<Fault> faults,
        boolean isOnce,
        boolean hasReceiver,
        int users,
        int sessions,
        long operations,
        Duration duration,
        Duration pause,
        Duration idle,
        Duration calm,
        Duration length,
        long seed,
        Optional<Path> history,
        Optional<Path> check) {
    static final String USAGE =
            "faults/storm [--cassandra N] [--faults F1,F2,…|none] [--users N] [--sessions N]"
                    + " [--operations N] [--minutes N] [--pause MS] [--idle MS] [--calm S]"
                    + " [--length S] [--seed N] [--history FILE] [--once] [--small] [--events]"
                    + "\n             [--endpoints HOST:PORT,… --password P [--tls]]"
                    + "\nfaults/storm --check FILE";

    private static final Set<String> WITHOUT_VALUE =
            Set.of("--tls", "--once", "--small", "--events");

    private static final Set<String> OF_ONE_RUN =
            Set.of("--seed", "--history", "--check", "--password");

    /**
     * @throws IllegalArgumentException with a message for the user
     */
    static StormOptions parse(List<String> arguments, long seed) {
        var read = new Reading(seed);
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            read.take(rest.next(), rest);
        }
        return read.options();
    }

    /** Collects the options. */
    private static final class Reading {
        private final StringBuilder command = new StringBuilder("faults/storm");
        private int cassandras = 3;
        private List<InetSocketAddress> endpoints = List.of();
        private final Set<String> switches = new HashSet<>();
        private String password = StormCluster.PASSWORD;
        private List<Fault> faults = List.of();
        private boolean isEveryFault = true;
        private int users = 50;
        private int sessions = 4;
        private long operations = Long.MAX_VALUE;
        private Duration duration = Duration.ofMinutes(10);
        private Duration pause = Duration.ofMillis(200);
        private Duration idle = Duration.ofSeconds(6);
        private Duration calm = Duration.ofSeconds(20);
        private Duration length = Duration.ofSeconds(8);
        private long seed;
        private Optional<Path> history = Optional.empty();
        private Optional<Path> check = Optional.empty();

        Reading(long seed) {
            this.seed = seed;
        }

        void take(String option, Iterator<String> rest) {
            if (WITHOUT_VALUE.contains(option)) {
                switches.add(option);
                command.append(' ').append(option);
                return;
            }
            if (!rest.hasNext()) {
                throw new IllegalArgumentException(option + " needs a value, or is unknown");
            }
            String value = rest.next();
            if (!OF_ONE_RUN.contains(option)) {
                command.append(' ').append(option).append(' ').append(value);
            }
            switch (option) {
                case "--cassandra" -> cassandras = Math.toIntExact(number(value));
                case "--endpoints" -> endpoints = addresses(value);
                case "--password" -> password = value;
                case "--faults" -> {
                    faults = faults(value);
                    isEveryFault = false;
                }
                case "--users" -> users = Math.toIntExact(number(value));
                case "--sessions" -> sessions = Math.toIntExact(number(value));
                case "--operations" -> operations = number(value);
                case "--minutes" -> duration = Duration.ofMinutes(number(value));
                case "--pause" -> pause = Duration.ofMillis(number(value));
                case "--idle" -> idle = Duration.ofMillis(number(value));
                case "--calm" -> calm = Duration.ofSeconds(number(value));
                case "--length" -> length = Duration.ofSeconds(number(value));
                case "--seed" -> seed = number(value);
                case "--history" -> history = Optional.of(Path.of(value));
                case "--check" -> check = Optional.of(Path.of(value));
                default -> throw new IllegalArgumentException("unknown option: " + option);
            }
        }

        private static long number(String text) {
            try {
                return Long.parseLong(text);
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("not a number: " + text, e);
            }
        }

        private static List<InetSocketAddress> addresses(String text) {
            List<InetSocketAddress> addresses = new ArrayList<>();
            for (String one : text.split(",", -1)) {
                int colon = one.lastIndexOf(':');
                if (colon < 1) {
                    throw new IllegalArgumentException("not HOST:PORT: " + one);
                }
                int port = Math.toIntExact(number(one.substring(colon + 1)));
                addresses.add(new InetSocketAddress(one.substring(0, colon), port));
            }
            return addresses;
        }

        private static List<Fault> faults(String text) {
            return text.equals("none")
                    ? List.of()
                    : Stream.of(text.split(",", -1)).map(Fault::valueOf).toList();
        }

        /**
         * All faults that can be injected here. Prints the others with the reason. Changes of
         * Cassandra's ring take minutes each, and buckets change the whole storm, so these must be
         * named.
         */
        private static List<Fault> possible(ClusterSetting cluster) {
            List<Fault> possible = new ArrayList<>();
            for (Fault fault : Fault.values()) {
                String obstacle = fault.obstacle(cluster);
                if (fault.needs(Requirement.RING)
                        || fault.needs(Requirement.BUCKETS)
                        || fault.needs(Requirement.MASTER_KEYS)) {
                    System.out.println("left out: " + fault + ", which must be named in --faults");
                } else if (obstacle.isEmpty()) {
                    possible.add(fault);
                } else {
                    System.out.println("left out: " + fault + ", which needs " + obstacle);
                }
            }
            return possible;
        }

        /** The requested faults. Rejects them if one cannot be injected. */
        private List<Fault> checked(ClusterSetting cluster) {
            for (Fault fault : faults) {
                String obstacle = fault.obstacle(cluster);
                if (!obstacle.isEmpty()) {
                    throw new IllegalArgumentException(fault + " needs " + obstacle);
                }
            }
            return faults;
        }

        StormOptions options() {
            ClusterSetting size =
                    switches.contains("--small") ? ClusterSetting.SMALL : ClusterSetting.FULL;
            ClusterSetting cluster =
                    cassandras == 0
                            ? ClusterSetting.EMBEDDED
                            : new ClusterSetting(
                                    cassandras,
                                    size.mailboxes(),
                                    size.searches(),
                                    size.frontends(),
                                    size.warmsUp());
            return new StormOptions(
                    command.toString(),
                    cluster,
                    endpoints,
                    switches.contains("--tls"),
                    password,
                    isEveryFault ? possible(cluster) : checked(cluster),
                    switches.contains("--once"),
                    switches.contains("--events"),
                    users,
                    sessions,
                    operations,
                    duration,
                    pause,
                    idle,
                    calm,
                    length,
                    seed,
                    history,
                    check);
        }
    }
}
