package io.culver.faults.history;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message of a storm. Its subject is its token, and all its octets follow from the token, so that
 * a client that sees the token knows the whole message. A token consists of the user's canary (a
 * text that no other user may receive), the session and a number.
 */
public record StormMail(String token) {
    private static final Pattern SUBJECT =
            Pattern.compile("\\((?:NIL|\"[^\"]*\") \"([^\" ]+)\" .*");
    private static final List<String> TOPICS =
            List.of("harbour", "lantern", "meadow", "orchard", "quarry", "thicket", "willow");
    private static final Pattern CANARY = Pattern.compile("canary-[a-z0-9]+-");
    private static final int DIGEST = 16;
    private static final int LINES = 40;

    /** The message that an ENVELOPE belongs to, if it is one of a storm. */
    public static Optional<StormMail> ofEnvelope(String envelope) {
        Matcher subject = SUBJECT.matcher(envelope);
        return subject.matches() ? Optional.of(new StormMail(subject.group(1))) : Optional.empty();
    }

    /** A word that some of the messages contain. */
    public static String topic(int number) {
        return TOPICS.get(Math.floorMod(number, TOPICS.size()));
    }

    private String topic() {
        return topic(token.hashCode());
    }

    /** Has a field that slim metas lack. */
    private String header() {
        return "X-Storm: 1\r\nFrom: storm@example.org\r\nTo: shore@example.org\r\nSubject: %s\r\nMessage-ID: <%s@example.org>\r\n\r\n"
                .formatted(token, token);
    }

    /** Represents the message's header in a history. */
    public String headerDigest() {
        return digest(header().getBytes(StandardCharsets.US_ASCII));
    }

    /** The whole message: a few hundred to a few thousand octets. */
    public byte[] octets() {
        var text = new StringBuilder(header());
        int lines = 1 + Math.floorMod(token.hashCode(), LINES);
        for (int i = 0; i < lines; i++) {
            text.append(token).append(" saw the ").append(topic()).append("\r\n");
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Represents the message's octets in a history. */
    public String digest() {
        return digest(octets());
    }

    /** Represents any octets in a history. Canaries in them stay visible. */
    public static String digest(byte[] octets) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(octets);
            var text = new StringBuilder(HexFormat.of().formatHex(hash).substring(0, DIGEST));
            CANARY.matcher(new String(octets, StandardCharsets.ISO_8859_1))
                    .results()
                    .map(MatchResult::group)
                    .distinct()
                    .forEach(canary -> text.append(' ').append(canary));
            return '"' + text.toString() + '"';
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK has no SHA-256", e);
        }
    }

    /** Whether SEARCH with this key and word must find the message. */
    public boolean matches(String key, String word) {
        String sought = word.toLowerCase(Locale.ROOT);
        return switch (key) {
            case "ALL" -> true;
            case "SUBJECT" -> token.toLowerCase(Locale.ROOT).contains(sought);
            case "BODY" -> topic().contains(sought) || token.contains(sought);
            default -> throw new IllegalArgumentException("a storm does not search by " + key);
        };
    }
}
