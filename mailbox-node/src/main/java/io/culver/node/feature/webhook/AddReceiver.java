package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.model.Secret;
import io.culver.node.feature.webhook.domain.EventKind;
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
import io.culver.node.frame.walk.WalkPosition;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The secret is returned only here, or in the result of its task. */
@Description(
        name = "receiver add",
        right = Right.CONTENT,
        task = true,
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
                                "Only these kinds: arrived, flagged, copied, moved, deleted, quota, alarm. The kinds account, access and task are sent only if they are named.")
                List<EventKind> kinds,
        @Argument(option = "--address", label = "URL", text = "Where events are posted.")
                Optional<ReceiverAddress> address,
        @Argument(option = "--background", text = Operation.BACKGROUND) boolean background)
        implements Operation<WebhookTopic, AddReceiver.Added> {
    public AddReceiver {
        if (kinds.contains(EventKind.LOST)) {
            throw new IllegalArgumentException(
                    "the kind lost cannot be chosen: every receiver gets it");
        }
    }

    /** A call that is no task. */
    public AddReceiver(
            ReceiverName name,
            Optional<DomainName> domain,
            List<EventKind> kinds,
            Optional<ReceiverAddress> address) {
        this(name, domain, kinds, address, false);
    }

    /** The kinds that can be chosen. */
    public static List<String> kindNames() {
        return EnumSet.complementOf(EnumSet.of(EventKind.LOST)).stream()
                .map(TextForms::format)
                .toList();
    }

    public static AddReceiver of(
            ReceiverName name,
            Optional<DomainName> domain,
            List<String> kindNames,
            Optional<ReceiverAddress> address) {
        return new AddReceiver(
                name,
                domain,
                kindNames.stream()
                        .map(it -> (EventKind) TextForms.parse(EventKind.class, it))
                        .toList(),
                address);
    }

    @Override
    public boolean isTask() {
        return background;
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
    public Added run(Call<WebhookTopic> on) {
        if (kinds.contains(EventKind.ACCESS)
                && on.topic().marks().release().isBefore(Release.V0_8)) {
            throw new MailException(
                    MailError.CANNOT,
                    "version 0.7 cannot read events of the kind access: first run 'culver cluster finalize-upgrade'");
        }
        address.ifPresent(it -> on.topic().webhooks().requireAllowed(it.uri()));
        Set<EventKind> wanted =
                kinds.isEmpty()
                        ? EnumSet.range(EventKind.ARRIVED, EventKind.ALARM)
                        : Set.copyOf(kinds);
        Receivers receivers = on.topic().receivers();
        Optional<URI> uri = address.map(ReceiverAddress::uri);
        Optional<EventReceiver.Owner> owner = on.topic().receiverOwners().ownerFor(on.caller());
        // The resume point says that the name was free when an earlier attempt began.
        Optional<EventReceiver> earlier =
                on.task()
                        .kept(WalkPosition.class)
                        .flatMap(_ -> receivers.find(name.in(domain)))
                        .filter(it ->
                                it.owner().equals(owner)
                                        && it.address().equals(uri)
                                        && it.kinds().equals(wanted)
                                        && !it.isRemoved());
        earlier.ifPresent(receivers::awaitNotice);
        EventReceiver added =
                earlier.orElseGet(() ->
                        receivers.add(name.in(domain), wanted, uri, owner, () -> prepare(on)));
        on.topic().receiverOwners().trust(added.key());
        return new Added(address.map(_ -> SignedCall.secret(added.key())));
    }

    private void prepare(Call<WebhookTopic> on) {
        if (EventKind.needJournal(kinds)) {
            on.topic().calls().expect(name.in(domain));
        }
        on.topic().naming().run(domain, on.task());
        domain.ifPresent(it -> on.topic().domains().add(it.value()));
    }

    @Override
    public void print(Added added, Output out) {
        out.line("added %s", name);
        added.secret().ifPresent(it -> out.line("secret: %s", TextForms.format(it)));
    }
}
