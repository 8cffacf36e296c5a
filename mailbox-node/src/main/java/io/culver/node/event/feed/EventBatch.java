package io.culver.node.event.feed;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.List;

/**
 * Consecutive events of one account for one receiver.
 *
 * @param receipt confirms them and all earlier ones
 */
public record EventBatch(List<Named> events, Receipt receipt) {
    /** An event, with the name by which the receiver knows the account. */
    public record Named(LoginName login, AccountEvent event) {}

    public EventBatch {
        events = List.copyOf(events);
    }

    public AccountId account() {
        return receipt.account();
    }
}
