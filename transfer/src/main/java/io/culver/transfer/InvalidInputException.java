package io.culver.transfer;

/** A file or an option of the operator is invalid. The message is written for them. */
public final class InvalidInputException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public InvalidInputException(String text) {
        super(text);
    }

    public InvalidInputException(String text, Throwable cause) {
        super(text, cause);
    }
}
