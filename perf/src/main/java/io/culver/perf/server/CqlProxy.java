package io.culver.perf.server;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.perf.server.CqlTraffic.Count;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stands before a ring of one Cassandra node, counts statements, and delays requests. The driver
 * keeps using the address through which it found that node. Statements about Cassandra's own tables
 * and about the schema are not counted, nor are the probes that each mailbox node sends once a
 * second.
 */
public final class CqlProxy implements AutoCloseable {
    private static final Pattern TABLE =
            Pattern.compile("\\b(?:FROM|INTO|UPDATE)\\s+(?!system)(?:\\w+\\.)?(\\w+)");

    private static final Pattern CONDITION = Pattern.compile("\\sIF\\s");

    private final InetSocketAddress cassandra;
    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /** The kind of each prepared statement, by its id. */
    private final Map<String, Kind> prepared = new ConcurrentHashMap<>();

    private final Map<String, Count> counts = new ConcurrentHashMap<>();
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicReference<CqlCosts> costs = new AtomicReference<>(CqlCosts.NONE);
    private volatile Duration delay = Duration.ZERO;
    private volatile Optional<Consumer<Request>> watcher = Optional.empty();

    private CqlProxy(InetSocketAddress cassandra) throws IOException {
        this.cassandra = cassandra;
        this.listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
    }

    /** Listens on a free port of loopback. */
    public static CqlProxy before(InetSocketAddress cassandra) throws IOException {
        var proxy = new CqlProxy(cassandra);
        Thread.ofPlatform().daemon().start(proxy::accept);
        return proxy;
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    }

    /** Holds back each further request for this long. */
    public void delay(Duration time) {
        delay = time;
    }

    /**
     * A statement that is counted.
     *
     * @param frame each character is an octet
     */
    public record Request(String table, boolean isRead, boolean isSerial, String frame) {}

    /** Passes each further statement on. */
    public void watch(Consumer<Request> next) {
        watcher = Optional.of(next);
    }

    /** All traffic so far. */
    public CqlTraffic traffic() {
        return new CqlTraffic(counts);
    }

    /** The costs since the last call. */
    @CanIgnoreReturnValue
    public CqlCosts takeCosts() {
        return Objects.requireNonNull(costs.getAndSet(CqlCosts.NONE));
    }

    private record Kind(String table, boolean isRead, boolean isConditional) {}

    private void accept() {
        while (!listener.isClosed()) {
            try {
                new Link(listener.accept()).open();
            } catch (IOException _) {
                // The proxy was closed.
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private interface Direction {
        void forward(CqlFrame frame) throws IOException;
    }

    /** One connection of a driver. */
    private final class Link {
        private final Socket driver;
        private final Socket node = new Socket();
        private final Map<Short, Kind> tables = new ConcurrentHashMap<>();
        private final ScheduledExecutorService later =
                Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

        Link(Socket driver) {
            this.driver = driver;
        }

        void open() {
            sockets.add(driver);
            try {
                node.connect(cassandra);
                node.setTcpNoDelay(true);
                driver.setTcpNoDelay(true);
            } catch (IOException _) {
                end();
                return;
            }
            Thread.ofPlatform().daemon().start(() -> pump(driver, this::request));
            Thread.ofPlatform().daemon().start(() -> pump(node, this::response));
        }

        private void pump(Socket from, Direction direction) {
            try {
                var in = new DataInputStream(new BufferedInputStream(from.getInputStream()));
                while (true) {
                    direction.forward(CqlFrame.read(in));
                }
            } catch (IOException | RejectedExecutionException _) {
                // One side has closed the connection.
            } finally {
                end();
            }
        }

        private void request(CqlFrame frame) {
            // Read before the request is counted: who has seen the count may change the delay.
            Duration hold = delay;
            Optional<Kind> kind = frame.statement().flatMap(this::kind);
            kind.ifPresent(it -> tables.put(frame.stream(), it));
            if (kind.isPresent() && !frame.isPreparation()) {
                count(kind.get(), frame);
            }
            if (hold.isZero()) {
                send(frame);
            } else {
                var _ = later.schedule(() -> send(frame), hold.toNanos(), TimeUnit.NANOSECONDS);
            }
        }

        private void count(Kind kind, CqlFrame request) {
            watcher.ifPresent(it ->
                    it.accept(
                            new Request(
                                    kind.table,
                                    kind.isRead,
                                    request.isSerial(),
                                    request.asText())));
            counts.merge(kind.table, new Count(1, 0, 0), Count::plus);
            costs.accumulateAndGet(
                    new CqlCosts(
                            kind.isRead ? 1 : 0,
                            kind.isRead && request.isSerial() ? 1 : 0,
                            kind.isConditional ? 1 : 0,
                            request.size(),
                            0,
                            underWay.incrementAndGet()),
                    CqlCosts::plus);
        }

        private Optional<Kind> kind(String statement) {
            return Optional.ofNullable(prepared.get(statement))
                    .or(() -> {
                        Matcher name = TABLE.matcher(statement);
                        return name.find() && !statement.contains(" AS probe ")
                                ? Optional.of(
                                        new Kind(
                                                name.group(1),
                                                statement.strip().startsWith("SELECT"),
                                                CONDITION.matcher(statement).find()))
                                : Optional.empty();
                    });
        }

        private synchronized void send(CqlFrame frame) {
            try {
                frame.writeTo(node.getOutputStream());
            } catch (IOException _) {
                end();
            }
        }

        private void response(CqlFrame frame) throws IOException {
            Kind kind = tables.remove(frame.stream());
            if (kind != null && frame.preparedId().isPresent()) {
                prepared.put(frame.preparedId().orElseThrow(), kind);
            } else if (kind != null) {
                underWay.decrementAndGet();
                counts.merge(kind.table, new Count(0, frame.size(), frame.rows()), Count::plus);
                costs.accumulateAndGet(
                        new CqlCosts(0, 0, 0, frame.size(), frame.hasWarnings() ? 1 : 0, 0),
                        CqlCosts::plus);
            }
            frame.writeTo(driver.getOutputStream());
        }

        private void end() {
            later.shutdownNow();
            sockets.remove(driver);
            try (driver) {
                node.close();
            } catch (IOException _) {
                // Nothing is left to send.
            }
        }
    }
}
