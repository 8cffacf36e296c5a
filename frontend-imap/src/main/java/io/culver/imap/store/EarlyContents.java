package io.culver.imap.store;

import io.culver.model.EmailId;
import io.culver.model.PartialMeta;
import io.culver.model.Span;
import java.util.List;
import java.util.Optional;

/**
 * Receives what comes before the rows of messages, and spares further calls. Nothing needs to come.
 */
public interface EarlyContents {
    /**
     * A range of a message, or of the body of one of its parts.
     *
     * @param part its numbers; empty for the whole message
     */
    record Excerpt(List<Integer> part, Span span) {
        public Excerpt {
            part = List.copyOf(part);
        }
    }

    /** All that is needed of a single message, if that is known. */
    Optional<Excerpt> excerpt();

    /** Receives a whole small message, or the {@link #excerpt}. */
    void octets(EmailId email, long offset, byte[] octets);

    /** Receives the structure, if the {@link #excerpt} is of a part. */
    void structure(EmailId email, PartialMeta meta);
}
