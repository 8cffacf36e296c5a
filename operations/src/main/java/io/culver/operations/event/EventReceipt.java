package io.culver.operations.event;

import io.culver.mailbox.event.Receipt;
import io.culver.operations.api.TextValue;

/** Stands for a line of {@code event follow}, and all earlier ones of its account and source. */
public record EventReceipt(String value) implements TextValue {
    public EventReceipt {
        var _ = Receipt.parse(value);
    }

    @Override
    public String toString() {
        return value;
    }
}
