package io.culver.lmtp.filter;

import io.culver.sieve.language.MailAddress;
import java.util.Optional;

/** The address that a redirected message has in MAIL FROM. RFC 5228 §4.2 */
public sealed interface RedirectSender {
    /** The default, which {@link AutomaticSender} chooses for each message. */
    record Automatic() implements RedirectSender {}

    /** That of the message. Its domain's SPF record may not allow this server to send it. */
    record Original() implements RedirectSender {}

    /** The address to which the message has come. */
    record OfRecipient() implements RedirectSender {}

    /**
     * The same address for all messages.
     *
     * @param address empty for the null reverse-path
     */
    record Fixed(String address) implements RedirectSender {}

    /**
     * Parses {@code auto}, {@code sender}, {@code recipient}, {@code <>}, or an address with or
     * without angle brackets. Empty for any other text.
     */
    static Optional<RedirectSender> parse(String text) {
        return switch (text) {
            case "auto" -> Optional.of(new Automatic());
            case "sender" -> Optional.of(new Original());
            case "recipient" -> Optional.of(new OfRecipient());
            case "<>" -> Optional.of(new Fixed(""));
            default -> MailAddress.parse(text).map(it -> new Fixed(it.toString()));
        };
    }
}
