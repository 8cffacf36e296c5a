package io.culver.lmtp.relay;

import io.culver.lmtp.store.Content;
import io.culver.lmtp.store.ShortContent;
import io.culver.model.PortableAddresses;
import io.culver.runtime.probe.SlowCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Sends mail by SMTP. */
public final class SmtpRelay implements Relay {
    private final RelayServer server;
    private final Clock clock;
    private final SlowCalls slowCalls;

    public SmtpRelay(RelayServer server, Clock clock, SlowCalls slowCalls) {
        this.slowCalls = slowCalls;
        this.server = server;
        this.clock = clock;
    }

    @Override
    public Connection connect() {
        var smtp = new SmtpConnection(server, SmtpConnection.LAST_DOT, SmtpConnection.LAST_DOT);
        smtp.open(slowCalls);
        return new Transactions(smtp, clock);
    }

    /** The transactions of one connection. */
    private static final class Transactions implements Connection {
        private final SmtpConnection smtp;
        private final Clock clock;

        /** The mail whose envelope the MTA has at the moment. */
        private Optional<Forward> offered = Optional.empty();

        Transactions(SmtpConnection smtp, Clock clock) {
            this.smtp = smtp;
            this.clock = clock;
        }

        @Override
        public void offer(Forward mail) {
            offered = Optional.empty();
            smtp.begin(
                    mail.sender(),
                    mail.recipient(),
                    isEightBit(mail.message()),
                    mail.hasUtf8Header());
            offered = Optional.of(mail);
        }

        @Override
        public void forward(Forward mail) {
            if (!offered.equals(Optional.of(mail))) {
                offer(mail);
            }
            offered = Optional.empty();
            try (InputStream octets = mail.message().open()) {
                smtp.finish(octets);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Has no address for bounces, so that no other program replies to it. */
        @Override
        public void reply(AutomaticReply reply) {
            var message = new ShortContent(ReplyMessage.of(reply, clock.instant()));
            String from = PortableAddresses.withAsciiDomain(reply.from());
            forward(new Forward("", reply.to(), message, !PortableAddresses.isAscii(from)));
        }

        @Override
        public void close() {
            smtp.close();
        }
    }

    private static boolean isEightBit(Content message) {
        var found = new AtomicBoolean();
        message.read(piece -> found.set(found.get() || isEightBit(piece)));
        return found.get();
    }

    private static boolean isEightBit(byte[] octets) {
        for (byte octet : octets) {
            if (octet < 0) {
                return true;
            }
        }
        return false;
    }
}
