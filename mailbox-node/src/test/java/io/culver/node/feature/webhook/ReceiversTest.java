package io.culver.node.feature.webhook;

import static io.culver.node.feature.webhook.EventNode.subjects;
import static io.culver.node.feature.webhook.EventNode.told;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.standardwebhooks.Webhook;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.api.Pages;
import io.culver.testkit.CountedCalls;
import io.culver.testkit.ManualClock;
import io.culver.testkit.net.WebhookServer;
import io.culver.testkit.proof.Proof;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Receivers with an address, their bounds, and what they cost. */
class ReceiversTest {
    private final ManualClock clock = new ManualClock();
    private final Store store = MemoryStore.open();
    private final EventNode node = new EventNode(store, clock);
    private final AccountId ada = node.add("ada@a.example");
    private final List<WebhookServer.Call> calls = new CopyOnWriteArrayList<>();
    private final WebhookServer server = new WebhookServer(this::accept);

    private int accept(WebhookServer.Call call, Object exchange) {
        calls.add(call);
        return 204;
    }

    @AfterEach
    void stop() {
        node.close();
        server.close();
    }

    private List<Event> received() {
        return calls.stream().flatMap(it -> EventNode.events(it).stream()).toList();
    }

    private static MailError refusal(Runnable call) {
        return assertThrows(MailException.class, call::run).error();
    }

    @Test
    void theLibraryOfTheSpecificationComputesTheSameSignature() throws Exception {
        String secret = node.addCalled("panel", "", server.start());

        node.deliver(ada, "Grüße");
        node.awaitNoBacklog("panel", "");

        WebhookServer.Call call = calls.getFirst();
        long now = clock.instant().getEpochSecond();
        String id = Objects.requireNonNull(call.headers().get("webhook-id")).getFirst();
        assertEquals(List.of(Long.toString(now)), call.headers().get("webhook-timestamp"));
        assertEquals(
                List.of(new Webhook(secret).sign(id, now, call.body())),
                call.headers().get("webhook-signature"));
        assertEquals(node.list("ada@a.example", Optional.empty(), false), received());
    }

    @Test
    void aRefusedCallIsShownAndRepeatedWhileOtherAccountsGoOn() throws Exception {
        node.addCalled("panel", "", server.start());
        List<WebhookServer.Call> refused = new CopyOnWriteArrayList<>();
        server.answer((call, exchange) ->
                call.body().contains("ada@") && refused.add(call) ? 500 : accept(call, exchange));

        node.deliver(ada, "one");
        eventually(() -> node.show("panel", "").lastError().isPresent());
        assertEquals("status 500", node.show("panel", "").lastError().orElseThrow().reason());
        assertEquals(1, node.meters.get("culver_events_failing_receivers").gauge().value());
        node.deliver(node.add("bob"), "two");
        eventually(() -> calls.size() == 1);
        server.answer(this::accept);
        clock.advance(EventLimits.LONGEST_PAUSE);
        eventually(() -> {
            clock.advance(Duration.ofMillis(1));
            return calls.size() == 2;
        });

        assertEquals(List.of("bob two", "ada@a.example one"), subjects(received()));
        assertEquals(
                refused.getFirst().headers().get("webhook-id"),
                calls.getLast().headers().get("webhook-id"));
    }

    @Test
    void aReceiverGetsOnlyItsKinds() throws Exception {
        node.addCalled(
                "panel", "", server.start(), EventKind.DELETED, EventKind.QUOTA, EventKind.ALARM);
        node.execute(
                ada,
                new Request.SetQuota(Map.of(QuotaResource.MESSAGE, new QuotaSetting.AtMost(2))));

        node.deliver(ada, "one");
        node.deliver(ada, "two");
        node.move(ada, "INBOX", "Trash");
        node.empty(ada, "Trash");
        node.awaitNoBacklog("panel", "");
        node.raiseAlarm("ada@a.example", 1);
        node.awaitNoBacklog("panel", "");

        assertEquals(
                List.of("quota", "deleted Trash 1", "deleted Trash 2", "alarm"), told(received()));
    }

    @Test
    void deliveriesToAnAccountThatIsNotLoadedLeaveItSo() throws Exception {
        node.deliver(ada, "old");
        node.addCalled("panel", "", server.start());
        node.close();
        var gate = new Semaphore(0);
        var counted = new CountedCalls();
        try (var restarted = new EventNode(counted(counted), clock)) {
            restarted.deliver(ada, "one");
            restarted.awaitNoBacklog("panel", "");
            assertEquals(
                    List.of(),
                    counted.take().keySet().stream()
                            .filter(it -> it.startsWith("SnapshotStore"))
                            .toList());

            // The next turn begins at the outline, and meets a change of a message that it lacks.
            server.answer((call, exchange) -> {
                gate.acquire();
                return accept(call, exchange);
            });
            restarted.deliver(ada, "two");
            eventually(gate::hasQueuedThreads);
            restarted.deliver(ada, "three");
            restarted.move(ada, "INBOX", "Trash");
            gate.release(10);
            restarted.awaitNoBacklog("panel", "");
        }

        assertEquals(
                List.of(
                        "arrived INBOX 2",
                        "arrived INBOX 3",
                        "arrived INBOX 4",
                        "moved Trash 1",
                        "moved Trash 2",
                        "moved Trash 3",
                        "moved Trash 4"),
                told(received()));
    }

    private Store counted(CountedCalls counted) {
        AccountStore accounts = store.accounts();
        return new Store(
                store.accountLog(),
                counted.of(SnapshotStore.class, store.snapshots()),
                store.messages(),
                store.blobs(),
                store.indexManifests(),
                store.parcels(),
                store.retentions(),
                store.uidls(),
                store.expiries(),
                counted.of(LogPositions.class, store.positions()),
                store.marks(),
                new AccountStore(
                        counted.of(AccountDirectory.class, accounts.directory()),
                        accounts.credentials(),
                        accounts.logins(),
                        accounts.grants(),
                        accounts.sharing(),
                        counted.of(Registry.class, accounts.registry())),
                store.disk(),
                store.backup(),
                store.lostChanges(),
                Optional.empty(),
                store.layout(),
                store.onClose());
    }

    @Test
    void aCommitCostsOneRowForEachReceiverOfTheLastReleaseThatWantsIt() {
        var counted = new CountedCalls();
        try (var other = new EventNode(counted(counted), clock)) {
            Supplier<Map<String, Long>> hundredDeliveries =
                    () -> {
                        other.deliver(ada, "reads the receivers and the domain");
                        counted.take();
                        IntStream.range(0, 100).forEach(_ -> other.deliver(ada, "mail"));
                        Map<String, Long> counts = counted.take();
                        counts.entrySet()
                                .removeIf(it ->
                                        it.getValue() < 50); // checkpoints, and reads by the timer
                        return counts;
                    };
            assertEquals(Map.of(), hundredDeliveries.get());

            other.addFetching("elsewhere", "b.example");
            other.addFetching("deletions", "", EventKind.DELETED);
            assertEquals(Map.of(), hundredDeliveries.get());

            other.addFetching("panel", "a.example");
            assertEquals(Map.of(), hundredDeliveries.get());
            other.addOfLastRelease("old", "a.example", Optional.empty());
            assertEquals(
                    Map.of("LogPositions.find", 100L, "LogPositions.swapBeforeCommit", 100L),
                    hundredDeliveries.get());
        }
    }

    @Test
    void aNodeThatHasNotReadTheReceiversInTimeDoesSoBeforeItCommits() {
        try (var other = new EventNode(store, clock)) {
            other.deliver(ada, "before");
            node.addFetching("panel", "a.example");
            clock.advance(EventLimits.NOTICE_TIME);

            other.deliver(ada, "one");
        }

        assertEquals(1, node.show("panel", "a.example").waitingAccounts());
    }

    @Test
    void aRemovedReceiverLeavesNothingForTheNextOfItsName() {
        node.addFetching("panel", "");
        node.deliver(ada, "one");
        EventReceiver removed = node.topic.allReceivers().getFirst();
        assertEquals(MailError.ALREADY_EXISTS, refusal(() -> node.addFetching("panel", "")));

        var remove = new RemoveReceiver(new ReceiverName("panel"), Optional.empty());
        assertTrue(node.run(remove).existed());
        assertFalse(node.run(remove).existed());
        node.deliver(ada, "two");

        assertEquals(0, node.topic.receivers().waitingAccounts(removed));
        assertEquals(MailError.NO_SUCH_TARGET, refusal(() -> node.show("panel", "")));
    }

    @Test
    void damagedRowsStopNoMail() {
        node.addFetching("damaged", "");
        node.addFetching("panel", "a.example");
        Registry registry = store.accounts().registry();
        String names =
                "names/"
                        + Math.floorMod(
                                ada.value().getLeastSignificantBits(), DirectorySlice.COUNT);
        for (Optional<Registry.Row> row :
                List.of(
                        registry.find("receivers-of @", "damaged"),
                        registry.find(names, ada.toString()))) {
            assertTrue(registry.replace(row.orElseThrow(), Octets.wrap(new byte[9])));
        }
        clock.advance(EventLimits.NOTICE_TIME);

        node.deliver(ada, "one");

        assertTrue(
                node.run(new RemoveReceiver(new ReceiverName("damaged"), Optional.empty()))
                        .existed());
        node.addFetching("damaged", "");
        node.deliver(ada, "two");
        assertEquals(1, node.show("panel", "a.example").waitingAccounts());
    }

    @Test
    @Proof
    void accountsThatFindNoRoomInMemoryAreListedLater() throws Exception {
        int count = ReceiverLimits.WAITING_ACCOUNTS + 100;
        node.addCalled("panel", "", server);
        for (int i = 0; i < count; i++) {
            node.deliver(node.add("user" + i), "one");
        }
        assertTrue(node.meters.get("culver_events_waiting_accounts").gauge().value() < count);

        server.start();
        eventually(() -> {
            clock.advance(Duration.ofMillis(1));
            return calls.size() == count;
        });

        assertEquals(count, received().stream().map(Event::account).distinct().count());
    }

    @Test
    @Tag("slow")
    void everyDomainCanHaveItsReceivers() {
        int count = 3 * EventLimits.RECEIVERS;
        for (int i = 0; i < count; i++) {
            node.addFetching("r" + i, i / EventLimits.RECEIVERS_OF_A_DOMAIN + ".example");
        }
        node.deliver(node.add("ada@70.example"), "one");

        assertEquals(MailError.LIMIT, refusal(() -> node.addFetching("fifth", "0.example")));
        assertEquals(1, node.show("r280", "70.example").waitingAccounts());
        assertEquals(0, node.show("r0", "0.example").waitingAccounts());
        assertEquals(count, node.run(new ListReceivers()).receivers().size());
        assertEquals(
                count,
                Set.copyOf(
                                Pages.joined(
                                                new ListReceivers(Optional.empty(), Optional.of(7)),
                                                node::run)
                                        .receivers())
                        .size());
    }

    @Test
    void theBacklogIsCountedUpToABound() {
        node.addOfLastRelease("panel", "", Optional.empty());
        var positions =
                new LogPositions.Receiver(
                        node.topic.allReceivers().getFirst().number(), DirectorySlice.COUNT);
        var row =
                new LogPositions.Stored(
                        new UUID(0, 0),
                        new UUID(0, 0),
                        LogPosition.after(ModSeq.ZERO),
                        ModSeq.ZERO);
        for (int i = 0; i <= EventLimits.COUNTED_ACCOUNTS; i++) {
            assertTrue(
                    store.positions()
                            .swap(positions, new AccountId(new UUID(i, 0)), Optional.empty(), row));
        }

        assertEquals(EventLimits.COUNTED_ACCOUNTS, node.show("panel", "").waitingAccounts());
    }

    @Test
    void loopbackIsCalledOnlyBySetting() throws Exception {
        node.addCalled("earlier", "", server.start());
        try (var strict = new EventNode(store, clock, new OutsideAddresses(List.of()))) {
            node.close();
            assertEquals(
                    MailError.PERMISSION_DENIED,
                    refusal(() -> strict.addCalled("panel", "", server)));

            strict.deliver(ada, "one");

            eventually(() -> strict.show("earlier", "").lastError().isPresent());
            assertTrue(
                    strict.show("earlier", "")
                            .lastError()
                            .orElseThrow()
                            .reason()
                            .contains("private-targets"));
            assertEquals(0, server.calls());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "ftp://localhost/",
                "https://",
                "https://a b/",
                "https://me:secret@localhost/",
                "https://localhost/#a",
                "https://localhost:65536/"
            })
    void refusesWhatIsNoAddress(String text) {
        assertThrows(IllegalArgumentException.class, () -> new ReceiverAddress(text));
    }

    @Test
    void refusesLongAddressesAndNames() {
        assertThrows(
                IllegalArgumentException.class,
                () ->
                        new ReceiverAddress(
                                "https://localhost/" + "a".repeat(EventLimits.ADDRESS_LENGTH)));
        assertThrows(IllegalArgumentException.class, () -> new ReceiverName("a".repeat(65)));
        assertThrows(IllegalArgumentException.class, () -> new ReceiverName("panel@b.example"));
    }
}
