package io.culver.lmtp.filter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.lmtp.filter.AutomaticSender.Choice;
import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.store.Arrival;
import io.culver.lmtp.store.EditedContent;
import io.culver.mime.HeaderBlock;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.RawText;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.language.MailAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Makes the message that a redirect sends. RFC 5228 §4.2 */
final class ForwardedMessage {
    /** The next server adds a Return-Path of its own. RFC 5321 §4.4 */
    private static final Pattern RETURN_PATH = Pattern.compile("(?imd)^Return-Path:.*\n");

    private static final Pattern AUTO_REPLIED = Pattern.compile("(?i)auto-replied");

    /** Octets of a bounce that are searched for the header of the returned message. */
    private static final int BOUNCE_OCTETS_MAX = 256 * 1024;

    /** Some servers send their bounces with a sender, against RFC 5321 §6.1. */
    private static final Pattern DAEMON =
            Pattern.compile("(?i)(?:mailer-daemon|postmaster)(?:@|$)");

    private static final Pattern REPORT = Pattern.compile("(?i)\\s*+multipart/report");

    private final Arrival mail;
    private final String target;
    private final byte[] original;
    private final String mark;

    /**
     * @param original the header with which the message begins
     */
    ForwardedMessage(Arrival mail, String target, byte[] original) {
        this.mail = mail;
        this.target = target;
        this.original = original;
        mark = Action.Redirect.MARK + ": " + mail.address() + "\r\n";
    }

    /**
     * Fails with {@code CANNOT} if this recipient has redirected the message before, or if it is
     * the bounce of such a message, which the next hop would refuse as well.
     *
     * @param edited replaces the header
     */
    Relay.Forward with(
            Optional<RawText> edited, RedirectSender setting, AutomaticSender automatic) {
        if (redirectedBy(original).stream().anyMatch(mail.address()::equalsIgnoreCase)) {
            throw new MailException(
                    MailError.CANNOT, "The message was redirected before, and has come back");
        }
        String whole =
                edited.map(RawText::octets).orElseGet(() -> new String(original, ISO_8859_1));
        String fields = RETURN_PATH.matcher(whole).replaceFirst("");
        Choice choice =
                switch (setting) {
                    case RedirectSender.Automatic() -> automatic.choose(fields, takesBounces());
                    case RedirectSender.Original() -> new Choice(mail.sender(), fields);
                    case RedirectSender.OfRecipient() -> new Choice(fixed(mail.address()), fields);
                    case RedirectSender.Fixed(String address) -> new Choice(fixed(address), fields);
                };
        String header = new String(mark.getBytes(UTF_8), ISO_8859_1) + choice.header();
        return new Relay.Forward(
                choice.sender(),
                target,
                new EditedContent(header.getBytes(ISO_8859_1), original.length, mail.message()),
                mail.isUtf8() && header.chars().anyMatch(c -> c >= 0x80));
    }

    private String fixed(String sender) {
        if (mail.sender().isEmpty() && beginning().contains(mark)) {
            throw bounced();
        }
        return mayLoop() ? "" : sender;
    }

    /** Not every bounce has an empty sender, or returns the header. But it names the address. */
    private boolean takesBounces() {
        String text = beginning();
        boolean quotesForward = text.contains(mark);
        if (!isLikeBounce()) {
            return !quotesForward && !mayLoop();
        }
        String body = text.substring(Math.max(0, text.indexOf("\r\n\r\n")));
        if (quotesForward
                || body.toLowerCase(Locale.ROOT).contains(target.toLowerCase(Locale.ROOT))) {
            throw bounced();
        }
        return false;
    }

    private boolean isLikeBounce() {
        return mail.sender().isEmpty()
                || DAEMON.matcher(mail.sender()).lookingAt()
                || hasField("Content-Type", REPORT);
    }

    private static MailException bounced() {
        return new MailException(
                MailError.CANNOT, "The message reports that a redirected one was not delivered");
    }

    private String beginning() {
        try (InputStream octets = mail.message().open()) {
            return new String(octets.readNBytes(BOUNCE_OCTETS_MAX), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Whether the message may be a program's response to a redirected one. With a new sender, it
     * would get another response, and so on. RFC 3834 §2
     */
    private boolean mayLoop() {
        return mail.sender().isEmpty()
                || MailAddress.isSame(mail.sender(), target)
                || hasField("Auto-Submitted", AUTO_REPLIED);
    }

    private boolean hasField(String name, Pattern beginning) {
        return HeaderBlock.of(original, name)
                .all(name)
                .anyMatch(field -> beginning.matcher(field.value().octets()).lookingAt());
    }

    /** The addresses whose filters have redirected the message with this header. */
    static List<String> redirectedBy(byte[] header) {
        return HeaderBlock.of(header)
                .all(Action.Redirect.MARK)
                .map(field -> new String(field.value().toBytes(), UTF_8))
                .toList();
    }
}
