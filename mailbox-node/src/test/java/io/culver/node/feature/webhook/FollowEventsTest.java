package io.culver.node.feature.webhook;

import static io.culver.node.feature.webhook.EventNode.subjects;
import static io.culver.node.feature.webhook.EventNode.told;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.frame.api.Caller;
import io.culver.testkit.ManualClock;
import io.culver.testkit.proof.Proof;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Receivers without an address. */
class FollowEventsTest {
    private final ManualClock clock = new ManualClock();
    private final Store store = MemoryStore.open();
    private final EventNode node = new EventNode(store, clock);
    private final AccountId ada = node.add("ada@a.example");

    @BeforeEach
    void addReceiver() {
        node.deliver(ada, "before the receiver");
        node.addFetching("panel", "");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void confirm(String... receipts) {
        node.run(
                new ConfirmEvents(
                        new ReceiverName("panel"),
                        Optional.empty(),
                        Stream.of(receipts).map(EventReceipt::new).toList()));
    }

    @Test
    void whatIsNotConfirmedIsSentAgainByAnyNode() throws Exception {
        try (var other = new EventNode(store, clock)) {
            try (var follower = new Follower(node, "panel", "")) {
                node.deliver(ada, "one");
                assertEquals(List.of("ada@a.example one"), subjects(follower.take(1)));
                follower.confirm(other);
                node.deliver(ada, "two");
                assertEquals(List.of("ada@a.example two"), subjects(follower.take(1)));
                node.raiseAlarm("ada@a.example", 1);
                assertEquals(List.of("alarm"), told(follower.take(1)));
            }
            node.deliver(ada, "three");
            assertEquals(1, node.show("panel", "").waitingAccounts());

            try (var follower = new Follower(other, "panel", "")) {
                assertEquals(
                        List.of("arrived INBOX 3", "arrived INBOX 4", "alarm"),
                        told(follower.take(3)));
                follower.confirm(node);
            }
            assertEquals(0, node.show("panel", "").waitingAccounts());
        }
    }

    @Test
    void aLargeChangeIsConfirmedInPartsAndInAnyOrder() throws Exception {
        node.deliver(
                ada, Collections.nCopies(2 * EventLimits.BATCH + 1, "mail").toArray(String[]::new));
        try (var follower = new Follower(node, "panel", "")) {
            FollowEvents.Batch first = follower.next();
            String second = follower.next().receipt().orElseThrow().value();
            assertEquals(EventLimits.BATCH, first.events().size());
            confirm(second, first.receipt().orElseThrow().value(), second);
        }

        try (var follower = new Follower(node, "panel", "")) {
            assertEquals(List.of("arrived INBOX 202"), told(follower.take(1)));
        }
    }

    @Test
    void aReceiptFromTheFutureConfirmsNothing() {
        node.deliver(ada, "one");

        MailException refusal = assertThrows(MailException.class, () -> confirm(ada + ".l.1000.0"));

        assertTrue(
                String.valueOf(refusal.getMessage()).startsWith("receipts[0]"),
                refusal.getMessage());
        assertEquals(1, node.show("panel", "").waitingAccounts());
        assertThrows(
                IllegalArgumentException.class, () -> confirm(ada + ".l.9999999999999999999.0"));
        assertThrows(
                IllegalArgumentException.class,
                () ->
                        confirm(
                                Collections.nCopies(EventLimits.RECEIPTS + 1, ada + ".l.1.0")
                                        .toArray(String[]::new)));
    }

    @Test
    void aReceiverLearnsOfEventsThatWaitedBeyondTheRetention() throws Exception {
        node.empty(ada, "INBOX");
        clock.advance(MailboxServiceConfig.RETENTION.plusDays(1));
        assertTrue(node.owners().retention().sweep(ada));
        node.deliver(ada, "one");

        try (var follower = new Follower(node, "panel", "")) {
            assertEquals(List.of("lost", "arrived INBOX 2"), told(follower.take(2)));
        }
    }

    @Test
    void aDeletedAccountLeavesNoPosition() throws Exception {
        node.deliver(ada, "one");
        node.accounts().deletion().delete(new LoginName("ada@a.example"));

        try (var _ = new Follower(node, "panel", "")) {
            node.awaitNoBacklog("panel", "");
        }
    }

    @Test
    void aReceiverHasOnlySoManyStreams() throws Exception {
        List<Follower> open = new ArrayList<>();
        for (int i = 0; i < EventLimits.STREAMS; i++) {
            open.add(new Follower(node, "panel", ""));
        }
        var further =
                new FollowEvents(new ReceiverName("panel"), Optional.empty(), Optional.empty());
        Callable<MailError> attempt =
                () ->
                        assertThrows(
                                        MailException.class,
                                        () ->
                                                further.run(
                                                        node.callBy(Caller.OPERATOR),
                                                        _ -> {
                                                            throw new MailException(
                                                                    MailError.UNAVAILABLE,
                                                                    "It has begun");
                                                        }))
                                .error();

        assertEquals(MailError.LIMIT, attempt.call());
        open.forEach(Follower::close);
        eventually(() -> attempt.call() == MailError.UNAVAILABLE);
    }

    @Test
    void aStreamEndsWithItsReceiverAndWithItsNode() throws Exception {
        node.addFetching("other", "");
        try (var removed = new Follower(node, "panel", "");
                var left = new Follower(node, "other", "")) {
            assertTrue(
                    node.run(new RemoveReceiver(new ReceiverName("panel"), Optional.empty()))
                            .existed());
            assertEquals(MailError.CANNOT, removed.end());

            node.topic.leave();
            assertEquals(MailError.UNAVAILABLE, left.end());
        }
    }

    @Test
    @Proof
    void aStreamFindsTheChangesOfOtherNodesAndGivesSignsOfLife() throws Exception {
        try (var other = new EventNode(store, clock);
                var follower = new Follower(other, "panel", "")) {
            assertEquals(List.of(), follower.next().events());
            node.deliver(ada, "one");
            assertEquals(List.of("ada@a.example one"), subjects(follower.take(1)));
        }
    }

    @Test
    @Proof
    void aStreamWaitsForConfirmations() throws Exception {
        for (int i = 0; i <= EventLimits.UNCONFIRMED_ACCOUNTS; i++) {
            node.deliver(node.add("user" + i), "one");
        }

        try (var follower = new Follower(node, "panel", "")) {
            assertEquals(
                    EventLimits.UNCONFIRMED_ACCOUNTS,
                    follower.take(EventLimits.UNCONFIRMED_ACCOUNTS).size());
            assertEquals(List.of(), follower.next().events());
            follower.confirm(node);
            assertEquals(1, follower.take(1).size());
        }
    }

    @Test
    void aLargeBacklogOfOneAccountLetsOthersGoFirst() throws Exception {
        for (int i = 0; i < 14; i++) {
            node.copy(ada, "INBOX", "INBOX");
        }
        int copies = (1 << 14) - 1;
        node.deliver(node.add("bob"), "one");

        var isBobServed = new AtomicBoolean();
        Consumer<FollowEvents.Batch> holdingAda =
                line -> {
                    if (told(line.events()).contains("arrived INBOX 1")) {
                        isBobServed.set(true);
                    }
                    eventually(() -> line.events().isEmpty() || isBobServed.get());
                };
        try (var follower = new Follower(node, "panel", "", Optional.empty(), holdingAda)) {
            List<Event> events = follower.take(copies + 1);
            int bobs = told(events).indexOf("arrived INBOX 1");
            assertTrue(bobs <= EventLimits.BATCH, () -> "at " + bobs);
            assertEquals(
                    LongStream.rangeClosed(2, copies + 1).boxed().toList(),
                    events.stream()
                            .filter(it -> it.kind() == EventKind.COPIED)
                            .map(it -> it.message().orElseThrow().uid())
                            .toList());
        }
    }
}
