package io.culver.node.feature.webhook;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.node.feature.webhook.domain.AccountShare;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.testkit.ManualClock;
import io.culver.testkit.net.WebhookServer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Receivers that fall behind, with shared positions and with those of version 0.3. */
class BacklogTest {
    private final ManualClock clock = new ManualClock();
    private final Store store = MemoryStore.open();
    private final EventNode node = new EventNode(store, clock);
    private final AccountId ada = node.add("ada@a.example");

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAgeOfTheOldestWaitingEventIsAMetric(boolean isOfLastRelease) {
        if (isOfLastRelease) {
            node.addOfLastRelease("panel", "a.example", Optional.empty());
        } else {
            node.addFetching("panel", "a.example");
        }
        node.deliver(ada, "one");
        clock.advance(Duration.ofHours(1));
        node.deliver(node.add("bob@a.example"), "two");
        clock.advance(Duration.ofHours(1));

        try (var next = new EventNode(store, clock)) {
            eventually(() ->
                    next.meters.get("culver_events_oldest_waiting_seconds").gauge().value()
                            == 7200);
        }
    }

    @Test
    void receiversOfBothReleasesGetWhatWaitedOverARestart() throws IOException {
        List<Event> old = new CopyOnWriteArrayList<>();
        List<Event> recent = new CopyOnWriteArrayList<>();
        try (var first =
                        new WebhookServer(
                                (call, _) -> old.addAll(EventNode.events(call)) ? 204 : 500);
                var second =
                        new WebhookServer(
                                (call, _) -> recent.addAll(EventNode.events(call)) ? 204 : 500)) {
            node.addOfLastRelease("old", "", Optional.of(first.address()));
            node.addCalled("new", "a.example", second);
            node.deliver(ada, "one");
            node.close();
            first.start();
            second.start();

            try (var next = new EventNode(store, clock)) {
                next.deliver(ada, "two");
                next.awaitNoBacklog("old", "");
                next.awaitNoBacklog("new", "a.example");
            }
        }
        assertEquals(List.of("ada@a.example one", "ada@a.example two"), EventNode.subjects(old));
        assertEquals(old, recent);
    }

    @Test
    void aSlowReceiverHoldsBackNeitherMailNorAnotherReceiver() throws IOException {
        var gate = new Semaphore(0);
        try (var slow =
                        new WebhookServer((_, _) -> {
                            gate.acquire();
                            return 204;
                        });
                var quick = new WebhookServer((_, _) -> 204)) {
            node.addCalled("slow", "", slow.start());
            node.addCalled("quick", "", quick.start());
            int count = EventLimits.SENDERS + 8;
            IntStream.range(0, count).forEach(it -> node.deliver(node.add("user" + it), "one"));

            eventually(() ->
                    node.show("quick", "").waitingAccounts() == 0
                            && gate.getQueueLength() == EventLimits.SENDERS);
            assertEquals(count, node.show("slow", "").waitingAccounts());
            gate.release(count);
            node.awaitNoBacklog("slow", "");
            assertEquals(List.of(count, count), List.of(slow.calls(), quick.calls()));
        }
    }

    @Test
    void aListingDeletesThePositionsOfARemovedReceiver() {
        node.addFetching("panel", "a.example");
        node.deliver(ada, "one");
        assertTrue(store.positions().shared().find(ada).isPresent());
        assertTrue(
                node.run(
                                new RemoveReceiver(
                                        new ReceiverName("panel"), EventNode.domain("a.example")))
                        .existed());

        try (var _ = new EventNode(store, clock)) {
            eventually(() -> store.positions().shared().find(ada).isEmpty());
        }
    }

    @Test
    void sharesDivideTheAccounts() throws InterruptedException {
        node.addFetching("panel", "");
        Map<String, AccountId> all =
                IntStream.range(0, 30)
                        .mapToObj(it -> "user" + it)
                        .collect(Collectors.toMap(it -> it, node::add));
        all.values().forEach(it -> node.deliver(it, "one"));
        Set<String> seen = new HashSet<>();

        for (int number = 1; number <= 3; number++) {
            try (var follower =
                    new Follower(node, "panel", "", Optional.of(number + "/3"), _ -> {})) {
                int count =
                        (int)
                                all.values().stream()
                                        .filter(new AccountShare(number, 3)::contains)
                                        .count();
                follower.take(count).forEach(it -> seen.add(it.account().value()));
            }
        }

        assertEquals(all.keySet(), seen);
        Stream.of("0/3", "4/3", "1/65", "1")
                .forEach(it ->
                        assertThrows(
                                IllegalArgumentException.class,
                                () ->
                                        new FollowEvents(
                                                new ReceiverName("panel"),
                                                Optional.empty(),
                                                Optional.of(it))));
    }
}
