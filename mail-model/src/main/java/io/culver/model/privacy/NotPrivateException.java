package io.culver.model.privacy;

import java.io.IOException;

/** {@link PrivateNetworks} has refused a connection. The message says what to do. */
public final class NotPrivateException extends IOException {
    private static final long serialVersionUID = 1L;

    NotPrivateException(String message) {
        super(message);
    }
}
