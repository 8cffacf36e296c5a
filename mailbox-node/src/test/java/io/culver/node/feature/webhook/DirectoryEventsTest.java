package io.culver.node.feature.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.node.feature.backup.StoreStart;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.feed.LostEvents;
import io.culver.node.frame.api.Journal;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.storage.LostChanges;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Events of accounts across the death of their node. */
class DirectoryEventsTest {
    @Test
    void anotherNodeAppendsWhatWasChangedAndDropsWhatWasNot() {
        var clock = new ManualClock();
        Store store = new OwnerRig(1).store();
        try (var first = new EventNode(store, clock)) {
            first.addFetching("panel", "", EventKind.ACCOUNT);
            first.add("ada@example.org");
            first.add("bob@example.org");
            for (String name : List.of("ada@example.org", "bob@example.org")) {
                Optional<DirectoryEntry> entry =
                        store.accounts().directory().find(new LoginName(name));
                var _ = first.topic.directory().changing(entry, Optional.empty());
            }
            assertTrue(
                    store.accounts()
                            .directory()
                            .delete(new LoginName("ada@example.org"), clock.instant()));
        }

        try (var second = new EventNode(store, clock)) {
            second.topic.calls().resumeAll(() -> {});
            assertEquals(2, told(second).size());
            clock.advance(DirectoryEvents.ABANDONED.plusSeconds(1));
            second.topic.calls().resumeAll(() -> {});
            assertEquals(
                    List.of(
                            "ADDED ada@example.org",
                            "ADDED bob@example.org",
                            "DELETED ada@example.org"),
                    told(second));
        }
    }

    @Test
    void aDomainGetsTheNewAccessToItsAccountsUpToABound() {
        try (var node = new EventNode(new OwnerRig(1).store(), new ManualClock())) {
            AccountId ada = node.add("ada@a.example");
            AccountId bob = node.add("bob@b.example");
            node.addFetching("panel", "a.example", EventKind.ACCESS);
            List<AccessEvent> lines =
                    IntStream.range(0, 100)
                            .mapToObj(it ->
                                    AccessEvent.of(
                                            AccessTrail.Kind.FORWARD_ADDED, it + "@c.example"))
                            .toList();
            node.topic.directory().accessAdded(bob, lines);
            node.topic.directory().accessAdded(ada, lines);

            var list =
                    new ListDirectoryEvents(
                            new ReceiverName("panel"),
                            Optional.of(new DomainName("a.example")),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty());
            assertEquals(
                    Collections.nCopies(DirectoryEvents.PER_CHANGE, Optional.of(ada.toString())),
                    node.run(list).events().stream().map(DirectoryEvent::accountId).toList());
        }
    }

    @Test
    void eventsOfAccessWaitUntilTheUpgradeIsFinalized() {
        Store store = new OwnerRig(1).store();
        store.marks().lowerTo(Release.V0_7);
        try (var node = new EventNode(store, new ManualClock())) {
            var refusal =
                    assertThrows(
                            MailException.class,
                            () -> node.addFetching("panel", "", EventKind.ACCESS));
            assertEquals(MailError.CANNOT, refusal.error());
            assertEquals(List.of(), node.topic.allReceivers());
        }
    }

    @Test
    void numbersSkipAfterEachLossButNotForALaterReceiver() {
        var clock = new ManualClock();
        Store store = new OwnerRig(1).store();
        try (var node = new EventNode(store, clock)) {
            var lost = new LostEvents(store.accounts().registry(), clock);
            node.addFetching("panel", "", EventKind.ACCOUNT);
            node.add("ada");
            new StoreStart(withLostChanges(store), node.service.threads(), clock, new Random(1))
                    .run();
            node.add("bob");
            lost.record();
            node.add("cy");
            clock.advance(Duration.ofMinutes(1));
            node.addFetching("later", "", EventKind.ACCOUNT);
            node.add("dee");

            List<Long> numbers = numbers(node, "panel");
            assertEquals(1, numbers.get(0));
            assertTrue(numbers.get(1) > LifeLimits.NUMBERS);
            assertTrue(numbers.get(2) > numbers.get(1) + 100_000);
            assertEquals(numbers.get(2) + 1, numbers.get(3));
            assertEquals(List.of(1L), numbers(node, "later"));

            clock.advance(DirectoryEvents.KEPT);
            node.topic.calls().expireAll(() -> {});
            assertEquals(List.of("ADDED dee"), told(node));
            // Version 0.4 also reads what is left of expired events.
            Journal.Page head =
                    node.topic.directory().journal(node.topic.allReceivers().getLast()).head();
            assertEquals(
                    Optional.empty(),
                    DirectoryEvent.of(new Journal.Numbered(0, head.entries().getFirst()))
                            .account());
        }
    }

    private static Store withLostChanges(Store store) {
        var lost =
                new LostChanges() {
                    @Override
                    public boolean exist() {
                        return true;
                    }

                    @Override
                    public void forget() {}
                };
        return new Store(
                store.accountLog(),
                store.snapshots(),
                store.messages(),
                store.blobs(),
                store.indexManifests(),
                store.parcels(),
                store.retentions(),
                store.uidls(),
                store.expiries(),
                store.positions(),
                store.marks(),
                store.accounts(),
                store.disk(),
                store.backup(),
                lost,
                Optional.empty(),
                store.layout(),
                store.onClose());
    }

    private static List<Long> numbers(EventNode node, String receiver) {
        var list =
                new ListDirectoryEvents(
                        new ReceiverName(receiver),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        return node.run(list).events().stream().map(DirectoryEvent::number).toList();
    }

    private static List<String> told(EventNode node) {
        return node
                .run(
                        new ListDirectoryEvents(
                                new ReceiverName("panel"),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()))
                .events()
                .stream()
                .map(it -> it.change() + " " + it.account().orElseThrow())
                .toList();
    }
}
