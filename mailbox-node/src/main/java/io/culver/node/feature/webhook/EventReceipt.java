package io.culver.node.feature.webhook;

import io.culver.node.feature.webhook.feed.Receipt;
import io.culver.node.frame.api.TextValue;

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
