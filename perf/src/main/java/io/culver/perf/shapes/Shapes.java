package io.culver.perf.shapes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.model.LoginName;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.FreePort;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.StoreSetting;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tries shapes at one server, and judges each by the processor time of the server's process. */
public final class Shapes {
    /** A shape that takes less is not compared: the measurement has steps of 10 ms. */
    private static final Duration HARMLESS = Duration.ofMillis(300);

    private static final Duration LEAST = Duration.ofMillis(20);

    /** How many times faster than its octets the work may grow. Quadratic work has 10. */
    private static final int MARGIN = 3;

    /** Compilers, collections and background work only add time, so the best attempt counts. */
    private static final int ATTEMPTS = 3;

    private final SiteProcess server;
    private final Visitor visitor;

    /** The number of shapes that were tried, and a line for each that has failed. */
    public record Result(int tried, List<String> faults) {}

    /** What one run has taken. */
    record Cost(Duration time, long octets) {
        /** Whether this is in proportion to a smaller one. */
        boolean follows(Cost small) {
            double growth = Math.max(1, (double) octets / Math.max(1, small.octets));
            return time.compareTo(HARMLESS) <= 0
                    || time.toMillis()
                            <= MARGIN * growth * Math.max(LEAST.toMillis(), small.time.toMillis());
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%,d ms for %,d octets", time.toMillis(), octets);
        }
    }

    private Shapes(SiteProcess server, Visitor visitor) {
        this.server = server;
        this.visitor = visitor;
    }

    /**
     * Starts a server, and tries the shapes whose names match.
     *
     * @param progress gets a line for each shape that takes noticeable time
     */
    public static Result run(
            CulverBuild build,
            Path directory,
            Predicate<String> isChosen,
            Consumer<String> progress)
            throws IOException, InterruptedException {
        var ports =
                new Visitor.Ports(
                        FreePort.next(), FreePort.next(), FreePort.next(), FreePort.next());
        try (var relay = new SmtpSink(0);
                var server =
                        new SiteProcess(
                                build,
                                directory,
                                new StoreSetting.Embedded(),
                                keys(ports, relay))) {
            server.addAccounts(List.of(Visitor.USER, Visitor.COLLEAGUE));
            var administrator =
                    new AddAdministrator(
                            new LoginName("panel"),
                            List.of(),
                            false,
                            false,
                            Optional.empty(),
                            true,
                            List.of(),
                            List.of());
            String token = new String(server.run(administrator).token().reveal(), UTF_8);
            try (var visitor = new Visitor(server, ports, token)) {
                visitor.sieve(
                        "PUTSCRIPT \"a\" "
                                + Visitor.literal(MessageShapes.FILTER)
                                + "\r\nSETACTIVE \"a\"");
                return new Shapes(server, visitor).tryAll(isChosen, progress);
            }
        }
    }

    /** Only the first compiler runs, so that times do not depend on how far the second has got. */
    private static Map<String, Object> keys(Visitor.Ports ports, SmtpSink relay) {
        Map<String, Object> keys = new HashMap<>();
        keys.put("culver.java.opts", "-Xmx2g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        Map.of(
                        "jmap",
                        ports.jmap(),
                        "http",
                        ports.http(),
                        "pop3",
                        ports.pop3(),
                        "sieve",
                        ports.sieve())
                .forEach((name, address) -> {
                    keys.put("culver." + name + ".enabled", true);
                    keys.put("culver." + name + ".port", address.getPort());
                });
        keys.put("culver.pop3.tls-port", FreePort.next().getPort());
        keys.put("culver.lmtp.relay", "127.0.0.1:" + relay.address().getPort());
        keys.put("culver.jmap.recipients-per-hour", 10_000);
        keys.put("culver.limits.trusted-networks", "127.0.0.1");
        keys.put("culver.limits.commands-per-second", 1_000_000);
        return keys;
    }

    private Result tryAll(Predicate<String> isChosen, Consumer<String> progress)
            throws InterruptedException {
        List<Shape> chosen =
                Stream.of(MessageShapes.all(), HttpShapes.all(), CommandShapes.all())
                        .flatMap(List::stream)
                        .filter(it -> isChosen.test(it.name()))
                        .toList();
        List<String> faults = new ArrayList<>();
        for (Shape shape : chosen) {
            Optional<String> fault;
            try {
                fault = judge(shape, progress);
            } catch (IOException | UncheckedIOException e) {
                fault = Optional.of(e.toString());
            }
            fault.map(it -> shape.name() + ": " + it).ifPresent(faults::add);
        }
        return new Result(chosen.size(), faults);
    }

    private Optional<String> judge(Shape shape, Consumer<String> progress)
            throws IOException, InterruptedException {
        String line = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Cost large = cost(shape, shape.size());
            if (large.time.compareTo(HARMLESS) <= 0) {
                return Optional.empty();
            }
            Cost small = cost(shape, shape.size() / 10);
            line = small + ", but " + large;
            progress.accept(shape.name() + ": " + small + ", " + large);
            if (large.follows(small)) {
                return Optional.empty();
            }
        }
        return Optional.of(line);
    }

    private Cost cost(Shape shape, int size) throws IOException, InterruptedException {
        visitor.reset();
        long octets = visitor.octets();
        shape.preparation().run(visitor, size);
        Duration before = server.processorTime();
        shape.step().run(visitor, size);
        return new Cost(server.processorTime().minus(before), visitor.octets() - octets);
    }
}
