package io.culver.faults.nemesis;

import io.culver.faults.storm.StormSetting;
import io.culver.model.LoginName;
import io.culver.node.feature.webhook.AddReceiver;
import io.culver.node.feature.webhook.Event;
import io.culver.node.feature.webhook.ListEvents;
import io.culver.node.feature.webhook.ReceiverAddress;
import io.culver.node.feature.webhook.ReceiverName;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.frame.api.Pages;
import io.culver.node.frame.api.RecordJson;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.net.WebhookServer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A receiver of all events of a storm. Without its duplicates, it must get each account's events as
 * the log has them.
 */
public final class StormReceiver implements AutoCloseable {
    /** Longer than a node's listings are apart. */
    private static final Duration PATIENCE = Duration.ofMinutes(11);

    /** What is checked of a call. */
    public record Body(List<Event> data) {}

    private final Map<LoginName, Set<String>> received = new HashMap<>();
    private final WebhookServer server = new WebhookServer((call, _) -> accept(call.body()));
    private long duplicates;

    void addTo(StormCluster cluster) throws IOException {
        var address = new ReceiverAddress(server.start().address().toString());
        try (AdministrationClient client = cluster.administration()) {
            client.run(
                    new AddReceiver(
                            new ReceiverName("storm"),
                            Optional.empty(),
                            List.of(),
                            Optional.of(address)));
        }
    }

    private synchronized int accept(String body) {
        for (Event it : RecordJson.readResult(Body.class, body).data()) {
            if (it.kind() != EventKind.ALARM
                    && !received.computeIfAbsent(it.account(), _ -> new LinkedHashSet<>())
                            .add(it.id())) {
                duplicates++;
            }
        }
        notifyAll();
        return 204;
    }

    /**
     * Waits for all events, and returns a remark. Fails if one is missing, or came out of order.
     */
    String finish(StormCluster cluster, int users) throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        long events = 0;
        try (AdministrationClient client = cluster.administration()) {
            for (int i = 0; i < users; i++) {
                var user = new LoginName(StormSetting.user(i));
                List<String> logged =
                        Pages.joined(
                                        new ListEvents(
                                                user,
                                                Optional.empty(),
                                                false,
                                                Optional.empty(),
                                                Optional.empty()),
                                        client::run)
                                .events()
                                .stream()
                                .map(Event::id)
                                .toList();
                List<String> got = await(user, logged.size(), end);
                if (!got.equals(logged)) {
                    throw new IOException(
                            "the receiver got %s events of %s, which differ from the %s of its log"
                                    .formatted(got.size(), user, logged.size()));
                }
                events += got.size();
            }
        }
        return "Events: all %s arrived in order, with %s repetitions".formatted(events, duplicates);
    }

    private synchronized List<String> await(LoginName user, int count, long end)
            throws InterruptedException {
        while (received.getOrDefault(user, Set.of()).size() < count
                && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return List.copyOf(received.getOrDefault(user, Set.of()));
    }

    @Override
    public void close() {
        server.close();
    }
}
