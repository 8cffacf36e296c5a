package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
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
        implements Operation<WebhookTopic, RemoveReceiver.Removed> {
    public record Removed(boolean existed) {}

    @Override
    public Audit audit() {
        return name.audit("remove-receiver", domain);
    }

    @Override
    public Removed run(Call<WebhookTopic> on) {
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
