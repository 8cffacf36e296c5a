package io.culver.node.feature.webhook;

import io.culver.model.DomainName;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.EventCaller;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.runtime.schedule.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Fails with {@code CANNOT} if the receiver has no address. */
@Description(
        name = "receiver test",
        right = Right.CONTENT,
        takesLong = true,
        text =
                "Makes a signed call without events to the address of a webhook, and returns whether that was accepted.")
public record TryReceiver(
        @Argument(text = ReceiverName.TEXT) ReceiverName name,
        @Argument(option = "--domain", text = ReceiverName.DOMAIN) Optional<DomainName> domain)
        implements Operation<WebhookTopic, TryReceiver.Tried> {
    public record Tried(boolean accepted, Optional<String> reason) {}

    @Override
    public Audit audit() {
        return name.audit("test-receiver", domain);
    }

    @Override
    public Tried run(Call<WebhookTopic> on) {
        EventReceiver receiver = on.topic().receivers().requireCalled(name.in(domain));
        List<EventCaller.Refusal> refusals = new ArrayList<>();
        Step.pause(() -> on.topic().webhooks().test(receiver).ifPresent(refusals::add));
        return new Tried(
                refusals.isEmpty(), refusals.stream().findAny().map(EventCaller.Refusal::reason));
    }

    @Override
    public void print(Tried tried, Output out) {
        tried.reason()
                .ifPresentOrElse(
                        it -> out.failure("not accepted: " + it), () -> out.line("accepted"));
    }
}
