package io.culver.perf.measure;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Measures deliveries by LMTP: several connections send messages, each to one of many accounts. The
 * accounts stay.
 */
public final class DeliveryRate implements Measure {
    private static final int CLIENTS = 8;
    private static final int ACCOUNTS = 100;

    private final Load load;
    private final List<byte[]> messages;
    private final Set<String> withAccounts = new HashSet<>();
    private final AtomicInteger sent = new AtomicInteger();
    private final Quantity rate =
            Quantity.of("LMTP with " + CLIENTS + " clients", Unit.MESSAGES_PER_SECOND);
    private final Quantity latency =
            Quantity.of("Each of these deliveries, until its reply", Unit.MILLISECONDS);

    public DeliveryRate(Sizes sizes, List<byte[]> messages) {
        this.load = sizes.load(CLIENTS);
        this.messages = List.copyOf(messages);
    }

    @Override
    public String name() {
        return "LMTP";
    }

    @Override
    public void run(MailServer server, Report report) throws IOException, InterruptedException {
        Optional<InetSocketAddress> address = server.lmtp();
        if (address.isEmpty()) {
            return;
        }
        if (withAccounts.add(server.name())) {
            server.addAccounts(
                    IntStream.range(0, ACCOUNTS).mapToObj(DeliveryRate::recipient).toList());
        }
        Load.Outcome outcome = load.run(server, report, rate, _ -> new Sender(address.get()));
        report.add(server.name(), latency, Samples.of(outcome.all()));
    }

    private static String recipient(int message) {
        return "recipient" + message % ACCOUNTS;
    }

    /** The message with a trace field of its own, without which it would be a repeated delivery. */
    public static byte[] received(byte[] message, long id) {
        byte[] trace =
                ("Received: from perf by mx.example.org with ESMTP id " + id + "\r\n")
                        .getBytes(StandardCharsets.US_ASCII);
        byte[] whole = Arrays.copyOf(trace, trace.length + message.length);
        System.arraycopy(message, 0, whole, trace.length, message.length);
        return whole;
    }

    /** Sends the next message to the next account. */
    private final class Sender implements Load.Client {
        private final LmtpClient client;

        Sender(InetSocketAddress server) {
            try {
                this.client = new LmtpClient(server);
                client.greet();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String work() {
            int number = sent.getAndIncrement();
            String reply;
            try {
                byte[] message = messages.get(number % messages.size());
                reply = client.deliver(recipient(number), received(message, number));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (!reply.startsWith("250")) {
                throw new IllegalStateException(reply);
            }
            return "LMTP";
        }

        @Override
        public void close() {
            try {
                client.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
