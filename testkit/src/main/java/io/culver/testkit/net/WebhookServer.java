package io.culver.testkit.net;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A receiver of events on loopback. It can refuse, be slow, die and start again. */
public final class WebhookServer implements AutoCloseable {
    /** A request that has arrived whole. The names of its headers are in lower case. */
    public record Call(String path, Map<String, List<String>> headers, String body) {}

    /** Handles a call, and returns the status. */
    @FunctionalInterface
    public interface Handler {
        int handle(Call call, HttpExchange exchange) throws IOException, InterruptedException;
    }

    private final int port = ReservedPort.next();
    private final ExecutorService threads =
            Executors.newCachedThreadPool(
                    Thread.ofPlatform().daemon().name("HTTP-receiver").factory());
    private final AtomicInteger calls = new AtomicInteger();
    private volatile Handler handler;
    private Optional<HttpServer> server = Optional.empty();

    /** Does not listen yet. */
    public WebhookServer(Handler handler) {
        this.handler = handler;
    }

    /** Starts the server, or starts it again. */
    public synchronized WebhookServer start() throws IOException {
        kill();
        var started =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        started.setExecutor(threads);
        started.createContext("/", this::serve);
        started.start();
        server = Optional.of(started);
        return this;
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + port + "/events");
    }

    public void answer(Handler other) {
        handler = other;
    }

    /** The number of requests so far. */
    public int calls() {
        return calls.get();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, List<String>> headers = new HashMap<>();
            exchange.getRequestHeaders()
                    .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
            var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            calls.incrementAndGet();
            int status =
                    handler.handle(
                            new Call(exchange.getRequestURI().getPath(), headers, body), exchange);
            exchange.sendResponseHeaders(status, -1);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the port and all connections, also those that wait for a response. */
    public synchronized void kill() {
        server.ifPresent(it -> it.stop(0));
        server = Optional.empty();
    }

    @Override
    public void close() {
        kill();
        threads.shutdownNow();
    }
}
