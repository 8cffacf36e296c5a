package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.TextValue;
import java.util.Optional;

/** The name of a receiver within its domain. */
public record ReceiverName(String value) implements TextValue {
    /** The help text of the argument. */
    static final String TEXT = "The name of the webhook.";

    /** The help text of the domain beside it. */
    static final String DOMAIN =
            "The domain of the webhook. Without it, a webhook of all domains is meant.";

    public ReceiverName {
        var _ = new EventReceiver.Name(value, Optional.empty());
    }

    EventReceiver.Name in(Optional<DomainName> domain) {
        return new EventReceiver.Name(value, domain);
    }

    /** The target has a space, which no name of an account has. */
    Audit audit(String action, Optional<DomainName> domain) {
        return new Audit(action, "receiver " + in(domain), "", "");
    }

    @Override
    public String toString() {
        return value;
    }
}
