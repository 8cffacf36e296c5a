package io.culver.node.event;

import io.culver.model.DomainName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import java.util.Optional;

/** A removal that was interrupted is completed by the next one. */
@Description(
        name = "receiver remove",
        right = Right.CONTENT,
        takesLong = true,
        text = "Removes a webhook. Events that wait for it are not sent.")
public record RemoveReceiver(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain)
        implements Operation<EventTopic, RemoveReceiver.Removed> {
    public record Removed(boolean existed) {}

    @Override
    public Audit audit() {
        return name.audit("remove-receiver", domain);
    }

    @Override
    public Removed run(Call<EventTopic> on) {
        return new Removed(on.topic().receivers().remove(name.in(domain)));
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
