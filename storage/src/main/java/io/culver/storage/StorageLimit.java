package io.culver.storage;

import io.culver.model.LimitException;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;

/** Why a store refuses work. Metrics count refusals by these names. */
public enum StorageLimit {
    SLOW_STORE("The store answers too slowly");

    /** How long callers are asked to wait. */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    private final String text;

    StorageLimit(String text) {
        this.text = text;
    }

    public MailException refusal() {
        return new LimitException(this, MailError.UNAVAILABLE, text, RETRY_AFTER);
    }
}
