package io.culver.perf.measure;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;

/**
 * Measures a new device's sync: one client downloads all of INBOX by one command, again and again.
 */
public final class SyncRate implements Measure {
    private static final String TAG = "sync";

    private final Sizes sizes;
    private final Transport transport;
    private final Quantity rate;

    public SyncRate(Sizes sizes, Transport transport) {
        this.sizes = sizes;
        this.transport = transport;
        rate = Quantity.of(transport.name("A new device's sync"), Unit.MESSAGES_PER_SECOND);
    }

    @Override
    public String name() {
        return rate.name();
    }

    @Override
    public void run(MailServer server, Report report) throws InterruptedException {
        sizes.load(1).run(server, report, rate, _ -> new Device(transport.login(server)));
    }

    /** Its piece of work is one message. */
    private static final class Device implements Load.Client {
        private final ImapClient client;

        Device(ImapClient client) {
            this.client = client;
            client.command("EXAMINE INBOX").orThrow();
            request();
        }

        private void request() {
            client.sendLine(TAG + " UID FETCH 1:* (FLAGS RFC822.SIZE BODY.PEEK[])");
        }

        @Override
        public String work() {
            for (ResponseLine line = client.read(); line.isTagged(TAG); line = client.read()) {
                if (!line.startsWith(TAG + " OK")) {
                    throw new IllegalStateException(line.text());
                }
                request();
            }
            return "message";
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
