package io.culver.perf.jmap;

import io.culver.perf.report.Samples;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.TestAccount;
import io.culver.testkit.imap.ImapClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Many event streams at one front end: their heap, and the time until all know of new mail. */
final class EventStreams {
    private static final int USERS = 1_000;
    private static final int DEVICES = 10;
    private static final int ROUNDS = 5;
    private static final int WRITERS = 20;

    private EventStreams() {}

    static String measure(SiteProcess server, InetSocketAddress port)
            throws IOException, InterruptedException, ExecutionException {
        List<String> users = IntStream.range(0, USERS).mapToObj(it -> "user" + it).toList();
        server.addAccounts(users);
        List<ImapClient> writers = users.stream().map(server::logIn).toList();
        append(writers);
        long before = server.liveHeap();
        List<Socket> streams = new ArrayList<>();
        var events = new Semaphore(0);
        try {
            for (int i = 0; i < USERS * DEVICES; i++) {
                streams.add(open(port, users.get(i % USERS), events));
            }
            double[] all = new double[ROUNDS];
            double[] afterLast = new double[ROUNDS];
            for (int i = 0; i < ROUNDS; i++) {
                long begun = System.nanoTime();
                append(writers);
                long stored = System.nanoTime();
                if (!events.tryAcquire(streams.size(), 1, TimeUnit.MINUTES)) {
                    throw new IllegalStateException(
                            "only " + events.availablePermits() + " streams have an event");
                }
                all[i] = (System.nanoTime() - begun) / 1e6;
                afterLast[i] = (System.nanoTime() - stored) / 1e6;
            }
            return String.format(
                    Locale.ROOT,
                    "%,d event streams of %,d users: %.1f KiB of heap each. One message for each user: all are told after %.0f ms, %.0f ms after the last APPEND.\n",
                    streams.size(),
                    USERS,
                    (double) (server.liveHeap() - before) / streams.size(),
                    Samples.of(all).median(),
                    Samples.of(afterLast).median());
        } finally {
            writers.forEach(ImapClient::close);
            for (Socket it : streams) {
                it.close();
            }
        }
    }

    private static void append(List<ImapClient> writers)
            throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            for (Future<?> it :
                    writers.stream()
                            .map(imap ->
                                    threads.submit(() ->
                                            imap.append(
                                                            "INBOX",
                                                            "Subject: new\r\n\r\n"
                                                                    .getBytes(
                                                                            StandardCharsets
                                                                                    .US_ASCII))
                                                    .orThrow()))
                            .toList()) {
                it.get();
            }
        }
    }

    private static Socket open(InetSocketAddress port, String user, Semaphore events)
            throws IOException {
        var socket = new Socket(port.getAddress(), port.getPort());
        socket.getOutputStream()
                .write(
                        ("GET /jmap/events?types=* HTTP/1.1\r\nHost: a\r\nAuthorization: "
                                        + JmapClient.basic(user, TestAccount.PASSWORD)
                                        + "\r\n\r\n")
                                .getBytes(StandardCharsets.US_ASCII));
        var lines =
                new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII),
                        512);
        String status = lines.readLine();
        if (!"HTTP/1.1 200 OK".equals(status)) {
            throw new IOException("a stream is refused: " + status);
        }
        Thread.startVirtualThread(() -> {
            try {
                lines.lines()
                        .filter(it -> it.contains("EmailDelivery"))
                        .forEach(_ -> events.release());
            } catch (UncheckedIOException _) {
                // The measure has ended, or fails for the missing event.
            }
        });
        return socket;
    }
}
