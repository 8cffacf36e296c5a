package io.culver.node.event;

import io.culver.node.api.TextValue;
import io.culver.node.event.feed.Receipt;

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
