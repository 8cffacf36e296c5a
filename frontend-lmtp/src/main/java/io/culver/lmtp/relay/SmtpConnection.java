package io.culver.lmtp.relay;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.PortableAddresses;
import io.culver.model.SickNeighbour;
import io.culver.model.privacy.Peer;
import io.culver.runtime.probe.SlowCalls;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * A connection to an MTA. With CAs, it requires STARTTLS and a certificate for the MTA's name.
 * Otherwise the MTA must be in a private network, where it rarely has a certificate that can be
 * checked: TLS is then used if it is offered, with any certificate. RFC 5321, RFC 3207
 *
 * <p>The library greets, encrypts and escapes dots. The envelope is written here, because the
 * library sends addresses beyond ASCII also to MTAs that do not offer SMTPUTF8. Methods fail with
 * {@code CANNOT} if the MTA refuses for good, and otherwise with {@code UNAVAILABLE}.
 */
final class SmtpConnection extends SMTPTransport {
    private static final Duration CONNECTING = Duration.ofSeconds(20);

    /**
     * How long the MTA may take to accept a message, which it may check for spam first. The MTA
     * that delivers to a script waits for ten minutes. RFC 5321 §4.5.3.2
     */
    static final Duration LAST_DOT = Duration.ofMinutes(5);

    /** Characters of an MTA's reply that are reported. RFC 5321 §4.5.3.1.5 */
    private static final int REPLY_MAX = 512;

    private final RelayServer server;

    /** The first negative reply in the current step; empty if there was none. */
    private String refusal = "";

    /** Whether the MTA has accepted a sender whose message it has not got yet. */
    private boolean isInTransaction;

    private boolean isClosed;

    /** How often a reply may time out after the last dot, and how often it still may. */
    private final long timeoutsAtLastDot;

    private long timeoutsLeft;

    /**
     * @param patience how long the MTA may take for each reply
     * @param lastDot replaces it for the reply to a message; a multiple of it
     */
    SmtpConnection(RelayServer server, Duration patience, Duration lastDot) {
        super(Session.getInstance(settings(server, patience)), null);
        this.server = server;
        timeoutsAtLastDot = lastDot.dividedBy(patience) - 1;
    }

    private static Properties settings(RelayServer server, Duration patience) {
        var settings = new Properties();
        settings.setProperty("mail.smtp.connectiontimeout", Long.toString(CONNECTING.toMillis()));
        settings.setProperty("mail.smtp.timeout", Long.toString(patience.toMillis()));
        settings.setProperty("mail.smtp.writetimeout", Long.toString(patience.toMillis()));
        settings.setProperty("mail.smtp.quitwait", "false");
        settings.setProperty("mail.smtp.starttls.enable", "true");
        if (server.tls().isPresent()) {
            settings.setProperty("mail.smtp.starttls.required", "true");
            settings.put(
                    "mail.smtp.ssl.socketFactory", server.tls().get().get().getSocketFactory());
            settings.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        } else {
            settings.setProperty("mail.smtp.ssl.trust", "*");
            settings.setProperty("mail.smtp.ssl.checkserveridentity", "false");
        }
        // Otherwise each character of a command is cut to its lowest eight bits.
        settings.setProperty("mail.mime.allowutf8", "true");
        return settings;
    }

    /** Connects and greets. */
    void open(SlowCalls slowCalls) {
        var _ = slowCalls.time(SickNeighbour.of(SickNeighbour.Kind.SLOW_RELAY), this::greet);
    }

    private synchronized SmtpConnection greet() {
        try {
            connect(host(), server.address().getPort(), null, null);
            return this;
        } catch (MessagingException | IOException e) {
            boolean isUnknown =
                    e instanceof UnknownHostException
                            || e.getCause() instanceof UnknownHostException;
            String text =
                    "The relay cannot be reached"
                            + (server.tls().isPresent() ? " by verified TLS" : "");
            if (server.tls().isPresent()) {
                refusal = ""; // anybody may have sent it, so it must not end the mail for good
            }
            throw failure(MailError.UNAVAILABLE, text + (isUnknown ? ": no such host" : ""), e);
        }
    }

    /** The name that the certificate must have, or else the very address that was judged. */
    private String host() throws IOException {
        String name = server.address().getHostString();
        return server.tls().isPresent()
                ? name
                : server.networks().resolve(Peer.RELAY, name).getFirst().getHostAddress();
    }

    /** The library tries this if EHLO was refused, which then is no failure. RFC 5321 §3.2 */
    @Override
    protected synchronized void helo(String domain) throws MessagingException {
        if (refusal.startsWith("5")) {
            refusal = "";
        }
        super.helo(domain);
    }

    /**
     * Sends an envelope, which replaces an earlier one. RFC 6152 §3, RFC 6531 §3.4
     *
     * @param sender empty for none
     * @param isEightBit whether the message has octets beyond ASCII
     * @param hasUtf8Header whether its header is in UTF-8 and not in ASCII
     */
    synchronized void begin(
            String sender, String recipient, boolean isEightBit, boolean hasUtf8Header) {
        from(sender, List.of(recipient), isEightBit, hasUtf8Header);
        to(recipient);
    }

    /** The first half of {@link #begin}. */
    synchronized void from(
            String sender, List<String> recipients, boolean isEightBit, boolean hasUtf8Header) {
        String from = PortableAddresses.withAsciiDomain(sender);
        String to =
                recipients.stream()
                        .map(PortableAddresses::withAsciiDomain)
                        .filter(it -> !PortableAddresses.isAscii(it))
                        .findFirst()
                        .orElse("");
        boolean needsUtf8 = !PortableAddresses.isAscii(from + to);
        if (needsUtf8 && !supportsExtension("SMTPUTF8")) {
            throw new MailException(
                    MailError.CANNOT,
                    "The relay does not offer SMTPUTF8, which the address %s needs"
                            .formatted(PortableAddresses.isAscii(to) ? from : to));
        }
        if (isInTransaction) {
            command("RSET");
            isInTransaction = false;
        }
        command(
                "MAIL FROM:<%s>".formatted(from)
                        + (isEightBit && supportsExtension("8BITMIME") ? " BODY=8BITMIME" : "")
                        + ((needsUtf8 || hasUtf8Header) && supportsExtension("SMTPUTF8")
                                ? " SMTPUTF8"
                                : ""));
        isInTransaction = true;
    }

    synchronized void to(String recipient) {
        command("RCPT TO:<%s>".formatted(PortableAddresses.withAsciiDomain(recipient)));
    }

    /**
     * Whether the last reply defers only its recipient, as for a domain that is not found, or a
     * full mailbox. RFC 5321 §4.2.2
     */
    synchronized boolean hasDeferredRecipient() {
        return refusal.startsWith("450") || refusal.startsWith("452");
    }

    private void command(String line) {
        if (isClosed) {
            throw new MailException(MailError.UNAVAILABLE, "The connection to the relay broke");
        }
        refusal = "";
        try {
            if (simpleCommand(line) / 100 != 2) {
                throw new MessagingException(getLastServerResponse());
            }
        } catch (MessagingException e) {
            throw failure(MailError.UNAVAILABLE, "The connection to the relay broke", e);
        }
    }

    /**
     * Sends the message of the envelope. Also fails with {@code OUTCOME_UNKNOWN}, if the MTA may
     * have got all of it.
     */
    synchronized void finish(InputStream message) {
        refusal = "";
        try {
            OutputStream out = data();
            message.transferTo(out);
        } catch (MessagingException | IOException e) {
            throw failure(MailError.UNAVAILABLE, "The connection to the relay broke", e);
        }
        try {
            timeoutsLeft = timeoutsAtLastDot;
            finishData();
            isInTransaction = false;
        } catch (MessagingException | IOException e) {
            throw failure(MailError.OUTCOME_UNKNOWN, "The relay did not confirm the message", e);
        } finally {
            timeoutsLeft = 0;
        }
    }

    /** After a refusal the library sends RSET, whose result must not hide the refusal. */
    @Override
    protected synchronized int readServerResponse() throws MessagingException {
        int code = awaitReply();
        if (code >= 400 && refusal.isEmpty()) {
            refusal = getLastServerResponse();
        }
        return code;
    }

    /** The library cannot change the timeout of an open connection, so it is made to read again. */
    private int awaitReply() throws MessagingException {
        while (true) {
            try {
                return super.readServerResponse();
            } catch (MessagingException e) {
                if (!(e.getCause() instanceof SocketTimeoutException) || timeoutsLeft-- <= 0) {
                    throw e;
                }
            }
        }
    }

    /** The MTA's refusal, or else the given error. */
    private MailException failure(MailError error, String text, Exception failure) {
        if (refusal.isEmpty()) {
            close(); // the MTA may be inside a message, or still owe a reply
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            String detail = Objects.requireNonNullElse(cause.getMessage(), "").replace("[EOF]", "");
            return new MailException(
                    error, text + ": " + (detail.isBlank() ? "no reply" : oneLine(detail)));
        }
        return new MailException(
                refusal.startsWith("5") ? MailError.CANNOT : MailError.UNAVAILABLE,
                "The relay replied: " + oneLine(asUtf8(refusal)));
    }

    /**
     * The library takes each octet for a character. A reply may quote an address. RFC 6531 §3.7.4
     */
    private static String asUtf8(String reply) {
        return new String(reply.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private static String oneLine(String text) {
        String line = text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        return line.substring(0, Math.min(line.length(), REPLY_MAX));
    }

    /** A message that was not finished is dropped by the MTA. */
    @Override
    public synchronized void close() {
        isClosed = true;
        try {
            super.close();
        } catch (MessagingException e) {
            // The connection is closed in any case, and the results of all messages are known.
        }
    }
}
