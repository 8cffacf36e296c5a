package io.culver.mailbox.operation.api;

/** Where an operation shows its result. */
public interface Output {
    /**
     * Prints a line in the manner of {@link String#format}. The operation's own arguments appear as
     * the operator typed them.
     */
    void line(String format, Object... values);

    /** Reports that a part of the work failed. The command's exit code is then 1. */
    void failure(String text);
}
