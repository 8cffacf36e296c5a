package io.culver.storage;

/** The store cannot be opened. The message is one line that tells operators what to do. */
public sealed class UnusableStoreException extends RuntimeException
        permits UnreachableStoreException {
    private static final long serialVersionUID = 1L;

    public UnusableStoreException(String message) {
        super(message);
    }

    public UnusableStoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
