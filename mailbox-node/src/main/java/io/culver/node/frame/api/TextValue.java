package io.culver.node.frame.api;

/**
 * A value that is text on the command line and in JSON: a public record of one {@code String},
 * whose constructor checks it.
 */
public interface TextValue {
    String value();

    /** One that JSON may also have as a whole number, as results do. */
    interface OrNumber extends TextValue {}
}
