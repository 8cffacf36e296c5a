package io.culver.node.event;

import io.culver.model.DomainName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.event.feed.EventLimits;
import io.culver.node.event.feed.Receipt;
import java.util.List;
import java.util.Optional;

/** Any node takes it, not only that of the stream. */
@Description(
        name = "event confirm",
        right = Right.CONTENT,
        takesLong = true,
        text =
                "Confirms that a webhook has handled lines of event follow, which then are not sent again.")
public record ConfirmEvents(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain,
        @Argument(
                        label = "RECEIPT",
                        text = "Of the last handled line of each account and source; up to 1000.")
                List<EventReceipt> receipts)
        implements Operation<EventTopic, Operation.Done> {
    public ConfirmEvents {
        if (receipts.size() > EventLimits.RECEIPTS) {
            throw new IllegalArgumentException(
                    "give at most %s receipts".formatted(EventLimits.RECEIPTS));
        }
    }

    @Override
    public Audit audit() {
        return name.audit("confirm-events", domain);
    }

    @Override
    public Done run(Call<EventTopic> on) {
        on.topic()
                .receivers()
                .confirm(
                        name.in(domain),
                        receipts.stream().map(it -> Receipt.parse(it.value())).toList());
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
