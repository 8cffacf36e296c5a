package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.Receivers;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Without a limit it returns all, as version 0.3 does. */
@Description(
        name = "receiver list",
        audit = "list-receivers",
        right = Right.CONTENT,
        reads = true,
        limitsItself = true,
        text = "Lists the webhooks.")
public record ListReceivers(
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(
                        isInCommand = false,
                        text = "The most domains of a page: 1 to 1000, and all if it is absent.")
                Optional<Integer> limit)
        implements Operation<WebhookTopic, ListReceivers.All>, Paged {
    public ListReceivers() {
        this(Optional.empty(), Optional.empty());
    }

    /**
     * One receiver.
     *
     * @param domain absent for all
     * @param removing whether its removal has begun
     * @param addedBy absent for the operator, and before 0.4
     * @param ended whether it is not called, as the rights of its owner have ended
     * @param suspended whether it is not called after a forced promotion
     */
    public record Listed(
            ReceiverName name,
            Optional<DomainName> domain,
            List<EventKind> kinds,
            Optional<String> address,
            Instant added,
            boolean removing,
            Optional<LoginName> addedBy,
            boolean ended,
            boolean suspended) {
        public static Listed of(EventReceiver it, ReceiverOwners owners) {
            // One without an address is read with the rights of whoever fetches its events.
            boolean isCalled = it.address().isPresent();
            return new Listed(
                    new ReceiverName(it.name().value()),
                    it.name().domain(),
                    it.kinds().stream().sorted().toList(),
                    it.address().map(Object::toString),
                    it.added(),
                    it.isRemoved(),
                    owners.ownerName(it),
                    isCalled && owners.hasEnded(it),
                    isCalled && owners.isSuspended(it));
        }

        void print(Output out) {
            out.line(
                    "%s  %s  %s  %s%s%s%s%s",
                    name,
                    domain.map(DomainName::value).orElse("all domains"),
                    kinds.stream().map(TextForms::format).collect(Collectors.joining(",")),
                    address.orElse("no address"),
                    addedBy.map(it -> "  added by " + it).orElse(""),
                    removing ? "  (half removed: run receiver remove again)" : "",
                    ended ? "  (ended with its owner)" : "",
                    suspended ? "  (suspended)" : "");
        }
    }

    /** Each page is in the order of their names. */
    public record All(List<Listed> receivers, Optional<String> next) {}

    @Override
    public All run(Call<WebhookTopic> on) {
        Receivers receivers = on.topic().receivers();
        ReceiverOwners owners = on.topic().receiverOwners();
        if (!on.caller().hasAllDomains()) {
            return new All(
                    receivers.of(on.caller().domains()).stream()
                            .map(it -> Listed.of(it, owners))
                            .toList(),
                    Optional.empty());
        }
        int most = limit.isPresent() ? pageSize() : Integer.MAX_VALUE;
        List<DomainName> domains =
                on.topic()
                        .domains()
                        .after(after.orElse(""))
                        .limit(most)
                        .map(DomainName::new)
                        .toList();
        return new All(
                receivers.page(after.isEmpty(), domains).stream()
                        .map(it -> Listed.of(it, owners))
                        .toList(),
                domains.size() < most ? Optional.empty() : Optional.of(domains.getLast().value()));
    }

    @Override
    public void print(All all, Output out) {
        all.receivers().forEach(it -> it.print(out));
    }
}
