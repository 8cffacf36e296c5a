package io.culver.perf.scale;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Clients that each transfer 20 KB a second. One thread serves them all. */
final class SlowCrowd implements AutoCloseable {
    private static final int OCTETS_PER_SECOND = 20_000;

    private static final byte[] LINES =
            ("\r\n" + "a".repeat(78)).repeat(OCTETS_PER_SECOND / 80).getBytes(US_ASCII);

    private final List<SocketChannel> clients = new CopyOnWriteArrayList<>();
    private final Set<SocketChannel> cutOff = ConcurrentHashMap.newKeySet();
    private final LongAdder octets = new LongAdder();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ByteBuffer buffer = ByteBuffer.allocate(OCTETS_PER_SECOND);

    /** A message of 13 MB, which takes such a client eleven minutes. */
    static byte[] photo() {
        byte[] photo = new byte[9_500_000];
        new SplittableRandom(1).nextBytes(photo);
        return ("Content-Type: image/jpeg\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                        + Base64.getMimeEncoder().encodeToString(photo))
                .getBytes(US_ASCII);
    }

    /** Logs a client in, and selects a folder. */
    void add(String login, InetSocketAddress frontEnd, String folder) throws IOException {
        SocketChannel channel = SocketChannel.open();
        clients.add(channel);
        channel.setOption(StandardSocketOptions.SO_RCVBUF, 64 << 10).connect(frontEnd);
        ImapClient client = ImapClient.over(channel.socket());
        client.read();
        client.login(login, Accounts.PASSWORD).orThrow();
        client.command("SELECT " + folder).orThrow();
    }

    /** All request the first message at once. */
    void download() throws IOException {
        begin("a FETCH 1 BODY.PEEK[]\r\n", this::read);
    }

    /** All begin to send a message at once. */
    void upload(int size) throws IOException {
        begin("a APPEND INBOX {" + size + "+}\r\n", this::write);
    }

    private interface Turn {
        /** Returns false if the transfer has failed. */
        boolean take(SocketChannel client) throws IOException;
    }

    private void begin(String command, Turn turn) throws IOException {
        for (SocketChannel client : clients) {
            client.write(US_ASCII.encode(command));
            client.configureBlocking(false);
        }
        // A tenth of the clients at a time, as real ones are not in step.
        var ticks = new AtomicInteger();
        var _ =
                clock.scheduleAtFixedRate(
                        () -> tick(ticks.getAndIncrement() % 10, turn),
                        0,
                        100,
                        TimeUnit.MILLISECONDS);
    }

    private void tick(int first, Turn turn) {
        for (int i = first; i < clients.size(); i += 10) {
            SocketChannel client = clients.get(i);
            try {
                if (!turn.take(client)) {
                    cutOff.add(client);
                }
            } catch (IOException _) {
                cutOff.add(client);
            }
        }
    }

    /** The message is in base64, so it cannot look like a refusal. */
    private boolean read(SocketChannel client) throws IOException {
        int count = client.read(buffer.clear());
        octets.add(Math.max(0, count));
        return count >= 0
                && !new String(buffer.array(), 0, Math.min(count, 100), US_ASCII).contains("NO [");
    }

    /** The upload is not over, so any response is a refusal. */
    private boolean write(SocketChannel client) throws IOException {
        boolean isSilent = client.read(buffer.clear()) == 0;
        System.arraycopy(LINES, 0, buffer.array(), 0, OCTETS_PER_SECOND);
        octets.add(client.write(buffer.clear()));
        return isSilent;
    }

    long cutOff() {
        return cutOff.size();
    }

    long octets() {
        return octets.sum();
    }

    @Override
    public void close() throws IOException {
        clock.close();
        for (SocketChannel client : clients) {
            client.close();
        }
    }
}
