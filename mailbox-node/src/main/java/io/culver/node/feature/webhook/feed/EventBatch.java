package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.store.LogPosition;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import java.util.ArrayList;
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

    /** These events of the log, in batches of the usual size. */
    List<EventBatch> divided() {
        List<EventBatch> parts = new ArrayList<>();
        int from = 0;
        for (;
                !receipt.isOfAlarms() && events.size() - from > EventLimits.BATCH;
                from += EventLimits.BATCH) {
            AccountEvent next = events.get(from + EventLimits.BATCH).event();
            var end = new LogPosition(new ModSeq(next.number() - 1), next.index());
            parts.add(
                    new EventBatch(
                            events.subList(from, from + EventLimits.BATCH),
                            new Receipt(account(), false, end)));
        }
        parts.add(new EventBatch(events.subList(from, events.size()), receipt));
        return parts;
    }
}
