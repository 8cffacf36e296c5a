package io.culver.model;

/**
 * A message for an account that was not stored. Texts are shortened, and empty if they are unknown.
 */
public record Undelivered(Reason reason, String from, String subject, String messageId) {
    /** Characters of each text, whose length the sender chooses. */
    private static final int LENGTH = 120;

    /** The names are stored, and sent between nodes. */
    public enum Reason {
        DISCARDED,
        /** A filter has sent it on, and kept no copy. */
        FORWARDED,
        REJECTED,
        OVER_QUOTA
    }

    public Undelivered {
        from = shortened(from);
        subject = shortened(subject);
        messageId = shortened(messageId);
    }

    private static String shortened(String text) {
        return text.codePoints()
                .limit(LENGTH)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
