package io.culver.http.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.web.HttpLimits;
import io.culver.http.web.Response;
import io.culver.http.web.Site;
import io.micronaut.context.ApplicationContext;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bounds of the HTTP port, with a site that needs no mailbox node. */
@Tag("slow")
class HttpPortTest {
    private static final InetSocketAddress LOOPBACK =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final Duration LONG = Duration.ofHours(1);

    private final ApplicationContext context =
            ApplicationContext.builder().banner(false).deduceEnvironment(false).start();

    @AfterEach
    void stop() {
        context.close();
    }

    private HttpPort listen(InetSocketAddress address, Duration patience, Site site) {
        return new HttpPort(
                context,
                new HttpPort.Config(address, Optional.empty(), List.of(), patience),
                site,
                new NettyServerCustomizer() {});
    }

    private static Socket send(HttpPort port, String text) throws IOException {
        var socket = new Socket(port.address().getAddress(), port.address().getPort());
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static Stream<String> lines(Socket socket) throws IOException {
        return new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                .lines();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "GET / HTTP/1.1\r\nHo",
                "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n{"
            })
    void disconnectsAClientThatStops(String sent) throws IOException {
        try (HttpPort port =
                        listen(
                                LOOPBACK,
                                Duration.ofMillis(200),
                                it -> Response.of(200, "text/plain", it.octets(9)));
                Socket socket = send(port, sent)) {
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @Test
    void limitsTheConnectionsOfAnAddress() throws IOException {
        List<Socket> open = new ArrayList<>();
        try (HttpPort port = listen(LOOPBACK, LONG, _ -> Response.seeOther("/"))) {
            while (open.size() < HttpLimits.CONNECTIONS_OF_ADDRESS) {
                open.add(send(port, "GET / HTTP/1.1\r\nHost: a\r\n\r\n"));
                assertEquals(
                        "HTTP/1.1 303 See Other", lines(open.getLast()).findFirst().orElse(""));
            }
            try (Socket further = send(port, "")) {
                assertEquals(-1, further.getInputStream().read());
            }
        } finally {
            IOUtils.close(open.toArray(Socket[]::new));
        }
    }

    @Test
    void endsAStreamWhoseClientHasGone() throws IOException, InterruptedException {
        var ended = new CountDownLatch(1);
        Response stream =
                Response.streamed(
                        "text/plain",
                        out -> {
                            new PrintStream(out, true, StandardCharsets.US_ASCII).println("first");
                            while (!Thread.currentThread().isInterrupted()) {
                                LockSupport.park();
                            }
                        },
                        ended::countDown);
        try (HttpPort port = listen(LOOPBACK, LONG, _ -> stream)) {
            try (Socket socket = send(port, "GET / HTTP/1.1\r\nHost: a\r\n\r\n")) {
                assertTrue(lines(socket).anyMatch("first"::equals));
            }
            assertTrue(ended.await(5, TimeUnit.MINUTES));
        }
    }
}
