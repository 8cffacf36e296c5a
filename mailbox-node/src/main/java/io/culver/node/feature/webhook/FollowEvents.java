package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.domain.AccountShare;
import io.culver.node.feature.webhook.feed.EventBatch;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** It moves no position past an event; only {@link ConfirmEvents} does. */
@Description(
        name = "event follow",
        right = Right.CONTENT,
        reads = true,
        reportsProgress = true,
        text = {
            "Prints the events of a webhook without an address, in lines of JSON, and does not end.",
            "It begins with all that event confirm has not confirmed. A line has events of one account, or none."
        })
public record FollowEvents(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain,
        @Argument(
                        option = "--share",
                        label = "N/COUNT",
                        text =
                                "Only this share of the accounts, such as 2/8. Follow each share once.")
                Optional<String> share)
        implements Operation<WebhookTopic, FollowEvents.Batch> {
    public FollowEvents {
        var _ = accounts(share);
    }

    private static AccountShare accounts(Optional<String> share) {
        return share.map(it -> AccountShare.parse(it, EventLimits.SHARES)).orElse(AccountShare.ALL);
    }

    /**
     * One line of the stream.
     *
     * @param receipt for {@code event confirm}; absent without events
     */
    public record Batch(List<Event> events, Optional<EventReceipt> receipt) {}

    @Override
    public Audit audit() {
        return name.audit("follow-events", domain);
    }

    @Override
    public Batch run(Call<WebhookTopic> on) {
        throw new MailException(
                MailError.CANNOT, "event follow needs a caller that reads a stream");
    }

    @Override
    public Batch run(Call<WebhookTopic> on, Consumer<Batch> progress) {
        var empty = new Batch(List.of(), Optional.empty());
        on.topic()
                .receivers()
                .follow(
                        name.in(domain),
                        accounts(share),
                        batch -> progress.accept(batch.map(FollowEvents::of).orElse(empty)));
        return empty;
    }

    private static Batch of(EventBatch batch) {
        return new Batch(
                Event.allOf(batch), Optional.of(new EventReceipt(batch.receipt().toString())));
    }

    @Override
    public void print(Batch batch, Output out) {
        if (!batch.events().isEmpty()) {
            out.line("%s", Event.json(batch));
        }
    }
}
