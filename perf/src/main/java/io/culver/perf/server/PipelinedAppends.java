package io.culver.perf.server;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.FoundMessage;
import io.culver.transfer.mailfile.MailSource;
import io.culver.transfer.mailfile.MailVisitor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Appends messages to INBOX without waiting for each response. RFC 7888 */
final class PipelinedAppends implements MailVisitor {
    /** Keeps the number of messages, as Cyrus refuses some real ones for their headers. */
    private static final byte[] REPLACEMENT =
            "Subject: refused\r\n\r\nA refused message.\r\n".getBytes(StandardCharsets.US_ASCII);

    private final ImapClient client;
    private final int atOnce;
    private final List<String> tags = new ArrayList<>();

    private PipelinedAppends(ImapClient client, int atOnce) {
        this.client = client;
        this.atOnce = atOnce;
    }

    /**
     * Appends all messages of an mbox file.
     *
     * @param atOnce the number of messages sent before their responses are awaited
     */
    static void send(Path mbox, ImapClient client, int atOnce) throws IOException {
        var appends = new PipelinedAppends(client, atOnce);
        MailSource.of(mbox, Clock.systemUTC()).read(appends);
        appends.awaitResponses();
    }

    @Override
    public void folder(FoundFolder folder) {}

    @Override
    public void message(FoundMessage message) {
        byte[] octets = message.octets().toArray();
        String tag = client.nextTag();
        client.send(
                (tag + " APPEND INBOX {" + octets.length + "+}\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
        client.send(octets);
        client.sendLine("");
        tags.add(tag);
        if (tags.size() == atOnce) {
            awaitResponses();
        }
    }

    private void awaitResponses() {
        long refused =
                tags.stream()
                        .filter(tag -> !new Response(List.of(), client.readTo(tag, _ -> {})).isOk())
                        .count();
        tags.clear();
        for (int i = 0; i < refused; i++) {
            client.append("INBOX", REPLACEMENT).orThrow();
        }
    }

    @Override
    public void damaged(String where, String reason) {
        throw new IllegalStateException(where + ": " + reason);
    }

    @Override
    public void progress(long octets) {}
}
