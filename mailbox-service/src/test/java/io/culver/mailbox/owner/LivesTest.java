package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.NewLife;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.upkeep.AccountLives;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.Lives;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.ThreadId;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An account goes on from a state that may not have been its last. ADR 0067 */
class LivesTest {
    private static final AccountId ACCOUNT = OwnerRig.ACCOUNT;

    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig = new OwnerRig(1).with(clock);
    private final AccountOwners node = rig.node();
    private final AccountLives lives = new AccountLives(node, rig.store().uidls(), new Random(7));

    @BeforeEach
    void fill() {
        clock.advance(Duration.between(clock.instant(), LifeLimits.EPOCH).abs().plusDays(400));
        rig.create(owner(), "INBOX");
        append(3);
    }

    private AccountOwner owner() {
        return node.owner(ACCOUNT);
    }

    private void append(int count) {
        for (int i = 0; i < count; i++) {
            var message =
                    new NewMessage(
                            owner().newEmailIds(1),
                            new DataSize(1000),
                            Flags.NONE,
                            InternalDate.of(clock.instant()),
                            Optional.empty(),
                            new ThreadId(1));
            owner().execute(
                            rig.newOp(),
                            new Request.AppendMessages(MailboxName.INBOX, List.of(message)));
        }
    }

    private void assertSound() {
        assertEquals(List.of(), rig.node().verify(ACCOUNT).differences());
    }

    /** As after two restores of one backup, also with numbers that another server has given. */
    @Test
    void twoLivesFromOneStateShareNoNumber() {
        AccountState plain = owner().current();
        var high =
                new AccountState.Counters(new ModSeq(1L << 52), 9, 9, 4_000_000_000L, Lives.FIRST);
        for (AccountState state :
                List.of(
                        plain,
                        AccountState.of(
                                high,
                                plain.mailboxes(),
                                List.of(),
                                Map.of(),
                                Annotations.NONE,
                                plain.window()))) {
            Change.LifeBegun first =
                    NewLife.of(state, state.counters(), true, clock.instant().plusSeconds(60));
            Change.LifeBegun second =
                    NewLife.of(state, state.counters(), true, clock.instant().plusSeconds(120));

            assertTrue(second.life().first().value() > first.life().first().value() + 60_000_000);
            assertTrue(
                    second.life().firstEmail().value()
                            > first.life().firstEmail().value() + 60_000_000);
            assertTrue(second.nextMailbox().value() > first.nextMailbox().value());
            assertEquals(
                    60,
                    second.renewed().uidValidity().value() - first.renewed().uidValidity().value());
        }
    }

    /** The backup was made while the clock was a year ahead. */
    @Test
    void twoLivesDifferAfterAnEntryFromTheFuture() {
        Instant now = clock.instant();
        clock.advance(Duration.ofDays(365));
        lives.begin(ACCOUNT, Optional.empty());
        append(1);
        AccountState state = rig.owner().current();

        Change.LifeBegun first = NewLife.of(state, state.counters(), true, now);
        Change.LifeBegun second = NewLife.of(state, state.counters(), true, now.plusSeconds(60));

        assertEquals(
                60, second.renewed().uidValidity().value() - first.renewed().uidValidity().value());
        assertTrue(second.life().first().value() > first.life().first().value() + 60_000_000);
    }

    @Test
    @Tag("slow")
    void thePastOfAllLivesCanBeReadAndVerified() {
        List<Instant> times = new ArrayList<>();
        for (int life = 0; life < 2 * RetentionLimits.SMALL_ARCHIVES; life++) {
            times.add(clock.instant());
            clock.advance(Duration.ofHours(1));
            lives.begin(ACCOUNT, Optional.empty());
            assertSound();
            append(1);
        }
        for (int i = 0; i < times.size(); i++) {
            assertEquals(3 + i, rig.owner().at(times.get(i)).messageCount());
        }
        clock.advance(Duration.ofDays(30));
        assertTrue(node.retention().sweep(ACCOUNT));
        append(1);
        assertSound();
        assertEquals(4 + times.size(), rig.owner().current().messageCount());
    }

    @Test
    void aSessionOfTheFormerLifeLosesItsMailbox() {
        AccountState before = owner().current();
        MailboxId inbox = before.requireMailbox(MailboxName.INBOX).id();
        lives.resync(ACCOUNT);

        assertEquals(
                new MailboxDelta.Gone(),
                owner().changes().ofMailbox(inbox, before.seq(), ModSeq.ZERO, new Actor.Owner()));
        assertTrue(owner().current().lives().skip(before.seq().next()));
    }

    /** The bookmark is of another log of this account, which has as many entries. */
    @Test
    void aBookmarkOfAnotherLifeDoesNotFreezeTheAccount() {
        var other = new OwnerRig(2).with(clock);
        AccountOwners otherNode = other.node();
        other.create(otherNode.owner(ACCOUNT), "Other");
        Bookmark foreign =
                otherNode.follow(ACCOUNT, ModSeq.ZERO, Optional.empty(), (_, _, _) -> true);

        assertEquals(
                owner().current().seq(),
                node.follow(ACCOUNT, foreign.seq(), Optional.of(foreign), (_, _, _) -> true).seq());
        assertEquals(Head.Status.OPEN, node.statuses().of(ACCOUNT));
    }

    /** The skipped email ids would take years. */
    @Test
    void aDeletedAccountBeginsALifeAndIsRemovedWithoutTheSkippedIds() {
        node.statuses().close(ACCOUNT);
        lives.begin(ACCOUNT, Optional.empty());
        assertTrue(rig.log().head(ACCOUNT).orElseThrow().isClosed());

        var batches = new AtomicInteger();
        node.retention().remove(ACCOUNT, () -> assertTrue(batches.incrementAndGet() < 100));
        assertEquals(Optional.empty(), rig.log().head(ACCOUNT));
    }

    @Test
    void aResyncOnlyRenewsBeyondTheBoundOfLives() {
        for (int i = 0; i < LifeLimits.LIVES; i++) {
            lives.resync(ACCOUNT);
        }
        long validity = owner().current().counters().lastUidValidity();
        lives.resync(ACCOUNT);

        assertEquals(LifeLimits.LIVES, owner().current().lives().later().size());
        assertTrue(owner().current().counters().lastUidValidity() > validity);
        assertSound();
    }

    @Test
    void aReplayContinuesInTheArchivesOfALaterCheckpoint() {
        AccountState before = owner().current();
        lives.begin(ACCOUNT, Optional.empty());
        append(2);
        var isOvertaken = new AtomicBoolean();

        AccountState end =
                rig.owner()
                        .replay(
                                Optional.empty(),
                                (_, seq, _) -> {
                                    if (seq.equals(before.seq())
                                            && isOvertaken.compareAndSet(false, true)) {
                                        lives.begin(ACCOUNT, Optional.empty());
                                    }
                                    return true;
                                });
        assertTrue(isOvertaken.get());
        assertEquals(5, end.messageCount());
    }
}
