package io.culver.node.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.mailbox.store.Store;
import io.culver.model.LoginName;
import io.culver.node.event.domain.EventKind;
import io.culver.testkit.ManualClock;
import java.util.List;
import java.util.Optional;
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
