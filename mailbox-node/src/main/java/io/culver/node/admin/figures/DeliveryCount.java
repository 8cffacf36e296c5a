package io.culver.node.admin.figures;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.Origin;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Counts the messages that this process has stored for MTAs. Thread-safe. */
final class DeliveryCount implements LogReceiver {
    private final LongAdder total = new LongAdder();

    @Override
    public Ended beforeCommit(AccountId account, List<Decided> entries) {
        return (_, isAppended) -> {
            if (isAppended) {
                entries.forEach(this::count);
            }
        };
    }

    private void count(Decided entry) {
        boolean isDelivery =
                entry.origin() instanceof Origin.Delivery
                        || entry.origin() instanceof Origin.Filter;
        if (isDelivery
                && entry.change() instanceof Change.MessagesAppended appended
                && !appended.isOfForward()) {
            total.add(appended.messages().size());
        }
    }

    long total() {
        return total.sum();
    }
}
