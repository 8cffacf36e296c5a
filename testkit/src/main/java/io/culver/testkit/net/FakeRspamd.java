package io.culver.testkit.net;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

/** A server in the place of Rspamd's controller, on loopback. It can fail, hang and restart. */
public final class FakeRspamd implements AutoCloseable {
    /** A request that has arrived whole. Absent headers are empty. */
    public record Call(String path, String id, String password, String message) {}

    /** A response; the status 0 hangs until the server stops. */
    public record Reply(int status, String body) {
        public static final Reply LEARNED = new Reply(200, "{\"success\":true}");
        public static final Reply HANG = new Reply(0, "");
    }

    private final int port = ReservedPort.next();
    private final List<Call> learned = Collections.synchronizedList(new ArrayList<>());
    private volatile Function<Call, Reply> behaviour = _ -> Reply.LEARNED;
    private Runnable stop = () -> {};

    /** Starts the server, or starts it again. */
    public synchronized FakeRspamd start() throws IOException {
        close();
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        var stopped = new CountDownLatch(1);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", exchange -> serve(exchange, stopped));
        server.start();
        stop =
                () -> {
                    server.stop(0);
                    stopped.countDown();
                };
        return this;
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    public void answer(Function<Call, Reply> other) {
        behaviour = other;
    }

    /** The calls that got {@link Reply#LEARNED}, in their order. */
    public List<Call> learned() {
        return List.copyOf(learned);
    }

    /** The number of calls that were {@link #learned}. */
    public int count() {
        return learned.size();
    }

    public Optional<Call> last() {
        return learned.isEmpty() ? Optional.empty() : Optional.of(learned.get(learned.size() - 1));
    }

    private void serve(HttpExchange exchange, CountDownLatch stopped) throws IOException {
        try (exchange) {
            var call =
                    new Call(
                            exchange.getRequestURI().getPath(),
                            header(exchange, "Queue-Id"),
                            header(exchange, "Password"),
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.ISO_8859_1));
            Reply reply = behaviour.apply(call);
            if (reply.equals(Reply.HANG)) {
                stopped.await();
                return;
            }
            if (reply.equals(Reply.LEARNED)) {
                learned.add(call);
            }
            byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Connection", "close"); // as Rspamd does
            exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }

    /** Stops the server: connections are closed, and new ones refused. */
    @Override
    public synchronized void close() {
        stop.run();
        stop = () -> {};
    }
}
