package io.culver.model;

import java.util.List;
import java.util.Optional;

/**
 * A node of a message's MIME tree, with the position of its octets. {@code header} includes the
 * blank line that ends it; {@code body} is what follows. RFC 9051 §6.4.5.1
 */
public sealed interface BodyPart {
    BodyFields fields();

    Span header();

    Span body();

    /**
     * The part of this message that has these numbers, of which there is at least one; empty if
     * there is none.
     */
    default Optional<BodyPart> part(List<Integer> path) {
        Optional<BodyPart> part = child(this, path.getFirst());
        for (int number : path.subList(1, path.size())) {
            part =
                    part.flatMap(parent ->
                            switch (parent) {
                                case Leaf _ -> Optional.<BodyPart>empty();
                                case Multipart multipart -> child(multipart, number);
                                case Embedded embedded -> child(embedded.content(), number);
                            });
        }
        return part;
    }

    /** In a message without parts, part 1 is its body. */
    private static Optional<BodyPart> child(BodyPart message, int number) {
        List<BodyPart> parts = message instanceof Multipart it ? it.parts() : List.of(message);
        return number >= 1 && number <= parts.size()
                ? Optional.of(parts.get(number - 1))
                : Optional.empty();
    }

    /** A part without child parts. {@code lines} is the number of line ends in its body. */
    record Leaf(BodyFields fields, Span header, Span body, long lines) implements BodyPart {}

    /** {@code multipart/*}, with at least one child part. */
    record Multipart(BodyFields fields, Span header, Span body, List<BodyPart> parts)
            implements BodyPart {
        public Multipart {
            parts = List.copyOf(parts);
            if (parts.isEmpty()) {
                throw new IllegalArgumentException("multipart without a part");
            }
        }
    }

    /** {@code message/rfc822} or {@code message/global}: a whole message as a part. */
    record Embedded(
            BodyFields fields,
            Span header,
            Span body,
            Envelope envelope,
            BodyPart content,
            long lines)
            implements BodyPart {}
}
