package io.culver.lmtp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.culver.lmtp.relay.AutomaticReply;
import io.culver.lmtp.relay.Relay;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A relay that keeps what it should send. */
final class KeptMail implements Relay, Relay.Connection {
    /** Envelope and octets of each message. */
    final List<String> sent = new CopyOnWriteArrayList<>();

    @Override
    public Connection connect() {
        return this;
    }

    @Override
    public void offer(Forward mail) {}

    @Override
    public void close() {}

    @Override
    public void forward(Forward mail) {
        var text = new StringBuilder(mail.sender() + " to " + mail.recipient() + "\n");
        mail.message().read(octets -> text.append(new String(octets, ISO_8859_1)));
        sent.add(text.toString());
    }

    @Override
    public void reply(AutomaticReply reply) {
        sent.add(reply.toString());
    }
}
