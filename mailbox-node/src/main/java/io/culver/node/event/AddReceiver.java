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
import io.culver.node.event.domain.EventKind;
import io.culver.node.event.domain.EventReceiver;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The secret is returned only here. */
@Description(
        name = "receiver add",
        right = Right.CONTENT,
        needs = Release.V0_3,
        takesLong = true,
        text = {
            "Adds a program that gets events: by signed calls to its address, or else by event follow.",
            "It gets the events of all changes that begin after this command has ended."
        })
public record AddReceiver(
        @Argument(text = "Up to 64 of the characters a-z 0-9 . _ -") ReceiverName name,
        @Argument(option = "--domain", text = "Only the events of this domain.")
                Optional<DomainName> domain,
        @Argument(
                        option = "--kind",
                        label = "KIND",
                        text =
                                "Only these kinds: arrived, flagged, copied, moved, deleted, quota, alarm.")
                List<EventKind> kinds,
        @Argument(option = "--address", label = "URL", text = "Where events are posted.")
                Optional<ReceiverAddress> address)
        implements Operation<EventTopic, AddReceiver.Added> {
    public AddReceiver {
        if (kinds.contains(EventKind.LOST)) {
            throw new IllegalArgumentException(
                    "the kind lost cannot be chosen: every receiver gets it");
        }
    }

    /**
     * The receiver exists.
     *
     * @param secret verifies the calls; absent without an address
     */
    public record Added(Optional<Secret> secret) {}

    @Override
    public Audit audit() {
        return name.audit("add-receiver", domain);
    }

    @Override
    public Added run(Call<EventTopic> on) {
        address.ifPresent(it -> on.topic().webhooks().requireAllowed(it.uri()));
        Set<EventKind> wanted =
                kinds.isEmpty()
                        ? EnumSet.complementOf(EnumSet.of(EventKind.LOST))
                        : Set.copyOf(kinds);
        EventReceiver added =
                on.topic()
                        .receivers()
                        .add(
                                name.in(domain),
                                wanted,
                                address.map(ReceiverAddress::uri),
                                on.caller()
                                        .name()
                                        .map(it -> new EventReceiver.Owner(on.caller().key(), it)));
        return new Added(address.map(_ -> SignedCall.secret(added.key())));
    }

    @Override
    public void print(Added added, Output out) {
        out.line("added %s", name);
        added.secret().ifPresent(it -> out.line("secret: %s", TextForms.format(it)));
    }
}
