package io.culver.perf.logins;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.perf.server.LoginServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Logins as Postfix requests them: several connections, each with one at a time. */
final class MtaLoad {
    private static final int CONNECTIONS = 8;

    /** A client of Dovecot needs a process id that no other has. */
    private static final AtomicInteger PROCESSES = new AtomicInteger();

    private final LoginServer server;
    private final List<String> requests = new ArrayList<>();

    /**
     * @param passwords by user
     */
    MtaLoad(LoginServer server, Map<String, String> passwords) {
        this.server = server;
        passwords.forEach((user, password) ->
                requests.add(
                        "\tPLAIN\tservice=smtp\tnologin\tlip=127.0.0.1\trip=192.0.2."
                                + (1 + requests.size() % 250)
                                + "\tsecured\tresp="
                                + Base64.getEncoder()
                                        .encodeToString(
                                                ("\0" + user + "\0" + password).getBytes(UTF_8))
                                + "\n"));
    }

    /** Logs each user in once, and returns the logins a second. */
    double once() throws InterruptedException, ExecutionException {
        return rate(requests.size(), Duration.ofHours(1));
    }

    /** Logs the users in, in turn, and returns the logins a second. */
    double during(Duration time) throws InterruptedException, ExecutionException {
        return rate(Integer.MAX_VALUE, time);
    }

    private double rate(int most, Duration time) throws InterruptedException, ExecutionException {
        var next = new AtomicInteger();
        long began = System.nanoTime();
        Callable<Integer> client = () -> logIn(next, most, began + time.toNanos());
        int logins = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            for (Future<Integer> each :
                    threads.invokeAll(Collections.nCopies(CONNECTIONS, client))) {
                logins += each.get();
            }
        }
        return logins * 1e9 / (System.nanoTime() - began);
    }

    private int logIn(AtomicInteger next, int most, long end) throws IOException {
        try (SocketChannel channel = server.connect()) {
            var replies =
                    new BufferedReader(
                            new InputStreamReader(Channels.newInputStream(channel), UTF_8));
            channel.write(
                    UTF_8.encode("VERSION\t1\t0\nCPID\t" + PROCESSES.incrementAndGet() + "\n"));
            while (!Objects.requireNonNull(replies.readLine(), "the handshake has no end")
                    .equals("DONE")) {}
            int logins = 0;
            for (int i = next.getAndIncrement();
                    i < most && System.nanoTime() < end;
                    i = next.getAndIncrement()) {
                channel.write(
                        ByteBuffer.wrap(
                                ("AUTH\t" + ++logins + requests.get(i % requests.size()))
                                        .getBytes(UTF_8)));
                String reply = replies.readLine();
                if (reply == null || !reply.startsWith("OK\t" + logins + "\t")) {
                    throw new IOException(server.name() + " replied " + reply);
                }
            }
            return logins;
        }
    }
}
