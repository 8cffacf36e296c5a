package io.culver.lmtp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.relay.AutomaticReply;
import io.culver.lmtp.relay.Relay;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A relay that keeps what it should send. */
final class KeptMail implements Relay, Relay.Connection {
    /** Envelope and octets of each message. */
    final List<String> sent = new CopyOnWriteArrayList<>();

    /** Whether it defers each message after it has accepted the envelope. */
    volatile boolean defers;

    private final Semaphore forwarded = new Semaphore(0);

    /** Waits until so many more messages are forwarded. */
    void await(int count) throws InterruptedException {
        assertTrue(forwarded.tryAcquire(count, 60, TimeUnit.SECONDS), sent::toString);
    }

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
        if (defers) {
            throw new MailException(MailError.UNAVAILABLE, "The relay replied: 451");
        }
        var text = new StringBuilder(mail.sender() + " to " + mail.recipient() + "\n");
        mail.message().read(octets -> text.append(new String(octets, ISO_8859_1)));
        sent.add(text.toString());
        forwarded.release();
    }

    @Override
    public void reply(AutomaticReply reply) {
        sent.add(reply.toString());
    }
}
