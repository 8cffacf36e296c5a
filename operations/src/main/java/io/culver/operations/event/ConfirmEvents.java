package io.culver.operations.event;

import io.culver.mailbox.event.Receipt;
import io.culver.mailbox.event.Receivers;
import io.culver.mailbox.limits.EventLimits;
import io.culver.model.DomainName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.util.List;
import java.util.Optional;

/** Any node takes it, not only that of the stream. */
@Description(
        name = "event confirm",
        right = Right.CONTENT,
        takesLong = true,
        text =
                "Confirms that a receiver has handled lines of event follow, which then are not sent again.")
public record ConfirmEvents(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain,
        @Argument(
                        label = "RECEIPT",
                        text = "Of the last handled line of each account and source; up to 1000.")
                List<EventReceipt> receipts)
        implements Operation<Operation.Done> {
    public ConfirmEvents {
        if (receipts.size() > EventLimits.RECEIPTS) {
            throw new IllegalArgumentException(
                    "give at most %d receipts".formatted(EventLimits.RECEIPTS));
        }
    }

    @Override
    public Audit audit() {
        return name.audit("confirm-events", domain);
    }

    @Override
    public Done run(Services on) {
        on.get(Receivers.class)
                .confirm(
                        name.in(domain),
                        receipts.stream().map(it -> Receipt.parse(it.value())).toList());
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
