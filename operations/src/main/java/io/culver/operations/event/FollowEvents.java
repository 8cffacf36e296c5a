package io.culver.operations.event;

import io.culver.mailbox.event.EventBatch;
import io.culver.mailbox.event.Receivers;
import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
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
            "Prints the events of a receiver without an address, in lines of JSON, and does not end.",
            "It begins with all that event confirm has not confirmed. A line has events of one account, or none."
        })
public record FollowEvents(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain)
        implements Operation<FollowEvents.Batch> {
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
    public Batch run(Services on) {
        throw new MailException(
                MailError.CANNOT, "event follow needs a caller that reads a stream");
    }

    @Override
    public Batch run(Services on, Consumer<Batch> progress) {
        var empty = new Batch(List.of(), Optional.empty());
        on.get(Receivers.class)
                .follow(
                        name.in(domain),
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
