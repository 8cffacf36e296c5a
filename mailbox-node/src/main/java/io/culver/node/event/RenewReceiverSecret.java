package io.culver.node.event;

import io.culver.model.DomainName;
import io.culver.model.Release;
import io.culver.model.Secret;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.api.TextForms;
import java.util.Optional;

/** Fails with {@code CANNOT} if the receiver has no address. */
@Description(
        name = "receiver renew",
        right = Right.CONTENT,
        needs = Release.V0_4,
        takesLong = true,
        text =
                "Gives a receiver a new secret. For one day, calls are signed with the former one, too.")
public record RenewReceiverSecret(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain)
        implements Operation<EventTopic, RenewReceiverSecret.Renewed> {
    /** It is returned only here. */
    public record Renewed(Secret secret) {}

    @Override
    public Audit audit() {
        return name.audit("renew-receiver-secret", domain);
    }

    @Override
    public Renewed run(Call<EventTopic> on) {
        return new Renewed(SignedCall.secret(on.topic().receivers().renewKey(name.in(domain))));
    }

    @Override
    public void print(Renewed renewed, Output out) {
        out.line("secret: %s", TextForms.format(renewed.secret()));
    }
}
