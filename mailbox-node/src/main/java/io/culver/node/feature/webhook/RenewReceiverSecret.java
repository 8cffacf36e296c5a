package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.model.Secret;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.Receivers;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.Optional;

/** Fails with {@code CANNOT} if the receiver has no address. */
@Description(
        name = "receiver renew",
        right = Right.CONTENT,
        takesLong = true,
        text = {
            "Gives a webhook a new secret. For one day, calls are signed with the former one, too.",
            "If the rights of its owner have ended, the caller becomes its owner, and it gets events again."
        })
public record RenewReceiverSecret(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain)
        implements Operation<WebhookTopic, RenewReceiverSecret.Renewed> {
    /** It is returned only here. */
    public record Renewed(Secret secret) {}

    @Override
    public Audit audit() {
        return name.audit("renew-receiver-secret", domain);
    }

    @Override
    public Renewed run(Call<WebhookTopic> on) {
        Receivers receivers = on.topic().receivers();
        ReceiverOwners owners = on.topic().receiverOwners();
        EventReceiver receiver = receivers.requireCalled(name.in(domain));
        if (owners.refusal(receiver).isPresent()) {
            receivers.setOwner(receiver, owners.ownerFor(on.caller()));
        }
        Secret key = receivers.renewKey(receiver.name());
        owners.trust(key);
        return new Renewed(SignedCall.secret(key));
    }

    @Override
    public void print(Renewed renewed, Output out) {
        out.line("secret: %s", TextForms.format(renewed.secret()));
    }
}
