package io.culver.storage;

/** The store cannot be opened yet. A later attempt may succeed with the same settings. */
public final class UnreachableStoreException extends UnusableStoreException {
    private static final long serialVersionUID = 1L;

    public UnreachableStoreException(String message) {
        super(message);
    }

    public UnreachableStoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
