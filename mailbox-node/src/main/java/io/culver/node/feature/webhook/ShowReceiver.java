package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.feature.webhook.feed.Receivers;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.Optional;

/** Lists the receiver's positions to count its backlog. */
@Description(
        name = "receiver show",
        right = Right.CONTENT,
        reads = true,
        text = "Shows a webhook, how many accounts have events for it, and its last error.")
public record ShowReceiver(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain)
        implements Operation<WebhookTopic, ShowReceiver.Shown> {
    public record LastError(Instant time, String reason) {}

    /**
     * A receiver and its backlog.
     *
     * @param waitingAccounts those that may have events for it; counted up to 100,000
     * @param waitingDirectoryEvents those of accounts and tasks; absent if none wait
     */
    public record Shown(
            ListReceivers.Listed receiver,
            int waitingAccounts,
            Optional<LastError> lastError,
            Optional<Long> waitingDirectoryEvents) {}

    @Override
    public Audit audit() {
        return name.audit("show-receiver", domain);
    }

    @Override
    public Shown run(Call<WebhookTopic> on) {
        Receivers receivers = on.topic().receivers();
        EventReceiver receiver = receivers.require(name.in(domain));
        return new Shown(
                ListReceivers.Listed.of(receiver, on.topic().receiverOwners()),
                receivers.waitingAccounts(receiver),
                receivers.lastError(receiver).map(it -> new LastError(it.time(), it.reason())),
                Optional.of(on.topic().calls().waiting(receiver)).filter(it -> it > 0));
    }

    @Override
    public void print(Shown shown, Output out) {
        shown.receiver().print(out);
        boolean isCut = shown.waitingAccounts() >= EventLimits.COUNTED_ACCOUNTS;
        out.line(
                "accounts with waiting events: %d%s",
                shown.waitingAccounts(), isCut ? " or more" : "");
        shown.waitingDirectoryEvents()
                .ifPresent(it -> out.line("waiting events of accounts and tasks: %d", it));
        shown.lastError().ifPresent(it -> out.line("last error: %s  %s", it.time(), it.reason()));
    }
}
