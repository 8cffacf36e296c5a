package io.culver.perf.measure;

import static io.culver.perf.report.Target.timesBest;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.testkit.imap.ImapClient;
import java.util.List;

/** Measures APPEND by several clients to one mailbox, or by one client. */
public final class AppendRate implements Measure {
    private static final String MAILBOX = "PerfAppend";

    private final Load load;
    private final Transport transport;
    private final List<byte[]> messages;
    private final Quantity rate;
    private final Quantity latency;

    public AppendRate(int clients, Sizes sizes, List<byte[]> messages) {
        this(clients, sizes, messages, Transport.PLAIN);
    }

    public AppendRate(int clients, Sizes sizes, List<byte[]> messages, Transport transport) {
        this.transport = transport;
        this.load = sizes.load(clients);
        this.messages = List.copyOf(messages);
        String who =
                transport.name(
                        clients == 1 ? ", one after the other" : " by " + clients + " clients");
        this.rate =
                Quantity.of("APPEND" + who, Unit.MESSAGES_PER_SECOND).withTarget(timesBest(1.5));
        this.latency = Quantity.of("Each APPEND" + who, Unit.MILLISECONDS);
    }

    @Override
    public String name() {
        return transport.name("APPEND by " + load.clients());
    }

    @Override
    public void run(MailServer server, Report report) throws InterruptedException {
        try (ImapClient client = server.login()) {
            TemporaryMailbox.create(client, MAILBOX);
            Load.Outcome outcome =
                    load.run(
                            server,
                            report,
                            rate,
                            number -> new Appender(transport.login(server), number));
            report.add(server.name(), latency, Samples.of(outcome.all()));
            TemporaryMailbox.delete(client, MAILBOX);
        }
    }

    /** Appends the messages in turn. Each client begins with another one. */
    private final class Appender implements Load.Client {
        private final ImapClient client;
        private int next;

        Appender(ImapClient client, int number) {
            this.client = client;
            this.next = number * messages.size() / load.clients();
        }

        @Override
        public String work() {
            client.append(MAILBOX, messages.get(next++ % messages.size())).orThrow();
            return "APPEND";
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
