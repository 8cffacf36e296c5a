package io.culver.mailbox.handover;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.model.Version;
import io.culver.testkit.ManualClock;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RosterTest {
    private final ManualClock clock = new ManualClock();
    private final Roster roster = new Roster("own", clock);
    private final Roster.Member own = add("mailbox", "own");

    private Roster.Member add(String role, String name) {
        var member = new Roster.Member(role, name, name, Optional.of(Version.OWN));
        roster.add(member);
        return member;
    }

    private List<String> lost() {
        return roster.losses().stream().map(Roster.Loss::name).toList();
    }

    @Test
    void onlyAProcessThatVanishesIsLostUntilItIsReplaced() {
        var stopped = add("lmtp", "a");
        var killed = add("lmtp", "b");
        roster.leave("a");
        roster.remove(stopped);
        roster.remove(killed);
        add("search", "c");
        assertEquals(List.of(new Roster.Loss("lmtp", "b", clock.instant())), roster.losses());

        add("lmtp", "d");
        assertEquals(List.of(), lost());
    }

    @Test
    void aReplacementMayComeBeforeTheLossIsNoticed() {
        var first = add("lmtp", "a");
        var second = add("lmtp", "b");
        clock.advance(Roster.DISCOVERY);
        add("lmtp", "c");
        roster.remove(first);
        roster.remove(second);
        assertEquals(List.of("b"), lost());
    }

    @Test
    void aProcessThatReconnectsCountsOnce() {
        var member = add("lmtp", "a");
        roster.add(member);
        assertEquals(List.of(own, member), roster.members());
        roster.remove(member);
        assertEquals(List.of(), lost());
    }

    @Test
    void lossesAreBoundedInNumberAndTime() {
        IntStream.rangeClosed(0, Roster.LOSSES)
                .mapToObj(i -> add("lmtp", "p" + i))
                .toList()
                .forEach(roster::remove);
        assertEquals(Roster.LOSSES, lost().size());
        clock.advance(Roster.MEMORY.plusSeconds(1));
        assertEquals(List.of(), lost());
    }

    @Test
    void isCompleteOnlyWhileOthersFindThisNode() {
        assertFalse(roster.isComplete());
        clock.advance(Roster.DISCOVERY);
        assertTrue(roster.isComplete());
        roster.remove(own);
        assertFalse(roster.isComplete());
    }

    @Test
    void aConnectedMailboxNodeOfAnEarlierReleaseHoldsUpWhatItCannotRead() {
        var own = new Roster("new", new ManualClock());
        own.add(new Roster.Member("mailbox", "new", "new", Optional.of(Version.OWN)));
        own.add(new Roster.Member("lmtp", "door", "door", Optional.empty()));
        var earlier = new Roster.Member("mailbox", "old", "old", Optional.empty());
        own.add(earlier);
        own.leave("old");

        MailException refusal =
                assertThrows(MailException.class, () -> own.require(Release.latest(), "It"));
        assertEquals(MailError.CANNOT, refusal.error());
        assertTrue(
                String.valueOf(refusal.getMessage())
                        .startsWith("It must wait until mailbox node old "));

        own.remove(earlier);
        assertDoesNotThrow(() -> own.require(Release.latest(), "It"));
    }
}
