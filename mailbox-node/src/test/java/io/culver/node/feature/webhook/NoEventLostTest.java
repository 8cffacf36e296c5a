package io.culver.node.feature.webhook;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.Flag;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.frame.api.PrivateText;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.testkit.ManualClock;
import io.culver.testkit.net.WebhookServer;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A receiver is killed in the middle of calls, stays away for an hour and returns slow, while mail
 * arrives and Culver restarts. Another one fetches its events, and dies before it confirms some.
 * Both must get what the users did, in the order of each account.
 */
class NoEventLostTest {
    /** Messages of a round. Each arrives, is flagged, moved and deleted. */
    private static final int MESSAGES = 10;

    private static final int PHASES = 5;

    @TempDir private Path folder;
    private final ManualClock clock = new ManualClock();
    private final Received called = new Received();
    private final Received fetched = new Received();
    private final WebhookServer server =
            new WebhookServer((call, _) -> called.add(EventNode.events(call)));
    private final List<AccountId> accounts = new ArrayList<>();
    private int rounds;
    private int done;

    /** What a receiver knows that skips events whose id it has seen. */
    private static final class Received {
        private final Set<String> ids = new HashSet<>();
        private final Map<String, List<Event>> byAccount = new HashMap<>();
        private int repeated;

        @CanIgnoreReturnValue
        synchronized int add(List<Event> events) {
            for (Event it : events) {
                if (ids.add(it.id())) {
                    byAccount.computeIfAbsent(it.accountId(), _ -> new ArrayList<>()).add(it);
                } else {
                    repeated++;
                }
            }
            return 204;
        }

        synchronized int size() {
            return ids.size();
        }

        synchronized List<Event> of(AccountId account) {
            return byAccount.getOrDefault(account.toString(), List.of());
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    @Tag("slow")
    void noneOfTwoThousandEventsIsLost() throws Exception {
        run(10, 1);
    }

    @Test
    @Proof
    void noneOfManyEventsIsLost() throws Exception {
        run(ProofSize.of(30, 100), ProofSize.of(2, 5));
    }

    @Test
    void aSkipAfterAnOutageRepeatsNoEventAndReportsNoLoss() throws Exception {
        try (Store store = open();
                var node = new EventNode(store, clock)) {
            node.service.skipAfterGaps();
            AccountId ada = node.add("ada@example.org");
            node.addCalled("called", "example.org", server.start());
            node.deliver(ada, "before");
            awaitCalled(1);

            clock.advance(Duration.ofMinutes(30));
            node.deliver(ada, "after");
            awaitCalled(2);

            node.awaitNoBacklog("called", "example.org");
            List<Event> events = called.of(ada);
            assertEquals(
                    List.of(EventKind.ARRIVED, EventKind.ARRIVED),
                    events.stream().map(Event::kind).toList());
            assertTrue(events.getLast().message().orElseThrow().uid() > 1800);
            assertEquals(0, called.repeated);
        }
    }

    private void run(int accountCount, int roundsInAPhase) throws Exception {
        rounds = roundsInAPhase;
        try (Store store = open();
                var node = new EventNode(store, clock)) {
            IntStream.range(0, accountCount)
                    .forEach(i -> accounts.add(node.add("user" + i + "@example.org")));
            node.addCalled("called", "example.org", server.start());
            node.addFetching("fetching", "");
            work(node);
            fetch(node, true);
            killDuringCalls(node);
            fetch(node, false);
            work(node);
        }
        try (Store store = open();
                var node = new EventNode(store, clock)) {
            clock.advance(Duration.ofMinutes(30));
            work(node);
            eventually(() ->
                    node.show("called", "example.org")
                            .lastError()
                            .filter(it -> it.time().equals(clock.instant()))
                            .isPresent());
            assertEquals(accountCount, node.show("called", "example.org").waitingAccounts());
            clock.advance(Duration.ofMinutes(30));
            int before = called.size();
            returnSlow();
            awaitCalled(before + 1);
        }
        try (Store store = open();
                var node = new EventNode(store, clock)) {
            work(node);
            awaitCalled(expected());
            fetch(node, true);
            node.awaitNoBacklog("called", "example.org");
            node.awaitNoBacklog("fetching", "");
        }
        check(called);
        check(fetched);
        System.out.printf(
                "%s events: %s calls, %s repeated; fetched, %s repeated%n",
                expected(), server.calls(), called.repeated, fetched.repeated);
    }

    private Store open() {
        return EmbeddedStore.open(EmbeddedConfig.in(folder));
    }

    private int expected() {
        return accounts.size() * done * MESSAGES * 4;
    }

    /** One of the phases of what the users do. */
    private void work(EventNode node) {
        Function<AccountId, AccountId> user =
                account -> {
                    for (int round = done; round < done + rounds; round++) {
                        for (int i = 1; i <= MESSAGES; i++) {
                            node.deliver(account, "mail " + (round * MESSAGES + i));
                        }
                        node.flag(account, "INBOX", Flag.SEEN);
                        node.move(account, "INBOX", "Trash");
                        node.empty(account, "Trash");
                    }
                    return account;
                };
        assertEquals(
                accounts, accounts.stream().gather(Gatherers.mapConcurrent(16, user)).toList());
        done += rounds;
    }

    /** It has handled every second of the calls that it does not answer. */
    private void killDuringCalls(EventNode node) throws InterruptedException {
        var hanging = new CountDownLatch(2);
        var count = new AtomicInteger();
        server.answer((call, _) -> {
            if (count.incrementAndGet() % 2 == 0) {
                called.add(EventNode.events(call));
            }
            hanging.countDown();
            new CountDownLatch(1).await();
            return 500;
        });
        work(node);
        hanging.await();
        server.kill();
    }

    private void returnSlow() throws IOException {
        server.answer((call, _) -> {
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            return called.add(EventNode.events(call));
        });
        server.start();
    }

    /** Time passes meanwhile, so that pauses end. */
    private void awaitCalled(int count) {
        for (int seen = called.size(); seen < count; seen = called.size()) {
            int before = seen;
            eventually(() -> {
                clock.advance(Duration.ofMillis(100));
                return called.size() > before;
            });
        }
    }

    private void fetch(EventNode node, boolean confirms) throws InterruptedException {
        try (var follower = new Follower(node, "fetching", "")) {
            while (fetched.size() < expected()) {
                fetched.add(follower.take(1));
            }
            if (confirms) {
                follower.confirm(node);
            }
        }
    }

    private void check(Received received) {
        List<String> expected = new ArrayList<>();
        for (int round = 0; round < PHASES * rounds; round++) {
            for (String what :
                    List.of("arrived INBOX ", "flagged INBOX ", "moved Trash ", "deleted Trash ")) {
                for (int i = 1; i <= MESSAGES; i++) {
                    expected.add(what + (round * MESSAGES + i));
                }
            }
        }
        for (AccountId account : accounts) {
            List<Event> events = received.of(account);
            assertEquals(expected, EventNode.told(events));
            assertEquals(
                    events.stream()
                            .sorted(
                                    Comparator.comparingLong(Event::number)
                                            .thenComparingLong(Event::index))
                            .toList(),
                    events);
            events.stream()
                    .filter(it -> it.kind() == EventKind.ARRIVED)
                    .map(it -> it.message().orElseThrow())
                    .forEach(it ->
                            assertEquals(
                                    Optional.of(new PrivateText("mail " + it.uid())),
                                    it.subject()));
        }
    }
}
