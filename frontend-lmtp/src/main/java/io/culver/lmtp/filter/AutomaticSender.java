package io.culver.lmtp.filter;

import io.culver.lmtp.store.Arrival;
import io.culver.mime.HeaderBlock;
import io.culver.mime.MimeLimits;
import io.culver.mime.SenderFields.Author;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.sieve.language.MailAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Chooses an envelope sender with which a redirected message passes SPF, but which never makes an
 * unproven From of our own domain pass DMARC. ADR 0127
 *
 * @param host stands for the MTA's name, which SPF checks if there is no sender. RFC 7208 §2.4
 * @param original the header with which the message has come, one character for each octet
 * @param user supplies an address under which the user may send
 */
record AutomaticSender(Arrival mail, String host, String original, Supplier<String> user) {
    /** Characters of a Received field that are read. */
    private static final int RECEIVED_MAX = 2048;

    /** How many comments in each other are skipped. Postfix writes two. */
    private static final int NESTING_MAX = 3;

    private static final Pattern COMMENT = Pattern.compile("\\([^()]*+\\)");

    /** RFC 3848 §1, RFC 6531 §4.3 */
    private static final Pattern AFTER_LOGIN =
            Pattern.compile(
                    "(?i)\\s*+from\\s++\\S++\\s++by\\s++\\S++\\s++with\\s++(?:E|UTF8)SMTPS?A\\s");

    /** An envelope sender, empty for none, and the header that goes with it. */
    record Choice(String sender, String header) {}

    /**
     * @param header as the scripts have left it
     * @param takesBounces false if an answer to the user could begin a loop
     */
    Choice choose(String header, boolean takesBounces) {
        if (original.length() >= MimeLimits.HEADER_OCTETS_MAX) {
            throw new MailException(MailError.CANNOT, "The header is too long to find its author");
        }
        var from = new FromFields(header);
        String own = takesBounces ? mail.address() : "";
        boolean isOurs =
                from.mayAlignWith(domainOf(mail.address()))
                        || (own.isEmpty() && from.mayAlignWith(host));
        if (!isOurs || isProven(from)) {
            return new Choice(own, header);
        }
        if (!mail.sender().isEmpty() && !from.mayAlignWith(domainOf(mail.sender()))) {
            // The header stays, so a real message still passes by its DKIM signature.
            return new Choice(mail.sender(), header);
        }
        String author = user.get();
        if (!new Author("", author).isPlain()) {
            throw new MailException(
                    MailError.CANNOT, "The user has no address under which mail could be sent");
        }
        return new Choice(own, from.replacedBy(author));
    }

    private String domainOf(String sender) {
        // The relay completes an address without a domain.
        String domain = MailAddress.ofEnvelope(sender).domain();
        return domain.isEmpty() ? host : domain;
    }

    /** {@link ScriptSenders} has checked an author that a script has written. */
    private boolean isProven(FromFields from) {
        return from.onlyAddress()
                .filter(it ->
                        !new FromFields(original).mention(it)
                                || (it.equalsIgnoreCase(mail.sender()) && isSubmitted()))
                .isPresent();
    }

    /**
     * Whether the sender has logged in at the MTA. The first Received field is Culver's, and the
     * second the MTA's. Anybody can have written the others.
     */
    private boolean isSubmitted() {
        Optional<String> received =
                HeaderBlock.of(original.getBytes(StandardCharsets.ISO_8859_1), "Received")
                        .all("Received")
                        .skip(1)
                        .findFirst()
                        .map(it -> it.value().octets());
        String text = received.filter(it -> it.length() <= RECEIVED_MAX).orElse("");
        for (int i = 0; i < NESTING_MAX; i++) {
            text = COMMENT.matcher(text).replaceAll(" ");
        }
        return AFTER_LOGIN.matcher(text).lookingAt();
    }
}
