package io.culver.operations.event;

import io.culver.mailbox.event.Feeds;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.OutsideAddresses;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Services;
import io.culver.operations.api.Topic;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;

/** Events and their receivers. */
public final class EventTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(AddReceiver.class),
                new OperationType(ListReceivers.class),
                new OperationType(ShowReceiver.class),
                new OperationType(RemoveReceiver.class),
                new OperationType(ListEvents.class),
                new OperationType(FollowEvents.class),
                new OperationType(ConfirmEvents.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of(
                "receiver", "Adds and removes the programs that get events.",
                "event", "Shows what happens in accounts, for programs.");
    }

    @Override
    public void addTo(Parts parts) {
        OutsideAddresses outside =
                parts.find(OutsideAddresses.class).orElse(new OutsideAddresses(List.of()));
        parts.add(new Webhooks(outside, parts.get(ExecutorService.class), parts.get(Clock.class)));
    }

    @Override
    public void start(Services on) {
        on.get(Feeds.class).start(on.get(Webhooks.class));
    }
}
