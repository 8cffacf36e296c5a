package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.feature.webhook.feed.Receipt;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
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
        implements Operation<WebhookTopic, Operation.Done> {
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
    public Done run(Call<WebhookTopic> on) {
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
