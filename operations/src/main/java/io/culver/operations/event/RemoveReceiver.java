package io.culver.operations.event;

import io.culver.mailbox.event.Receivers;
import io.culver.model.DomainName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.util.Optional;

/** A removal that was interrupted is completed by the next one. */
@Description(
        name = "receiver remove",
        right = Right.CONTENT,
        takesLong = true,
        text = "Removes a receiver. Events that wait for it are not sent.")
public record RemoveReceiver(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain)
        implements Operation<RemoveReceiver.Removed> {
    public record Removed(boolean existed) {}

    @Override
    public Audit audit() {
        return name.audit("remove-receiver", domain);
    }

    @Override
    public Removed run(Services on) {
        return new Removed(on.get(Receivers.class).remove(name.in(domain)));
    }

    @Override
    public void print(Removed removed, Output out) {
        if (removed.existed()) {
            out.line("removed %s", name);
        } else {
            out.failure("no such receiver: " + name);
        }
    }
}
