package io.culver.node.frame.api;

/**
 * A sender or a subject in a result. It is left out unless the caller may read the mail of the
 * operation's {@code account}, so its field should be optional.
 */
public record PrivateText(String value) implements TextValue {
    @Override
    public String toString() {
        return value;
    }
}
