package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Outline;
import io.culver.mailbox.domain.RandomRequests;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.QuotaLimits;
import io.culver.model.Rights;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A standby whose node has none of the account in memory when a change arrives. */
class FollowedOutlineTest {
    private static final AccountId ACCOUNT = OwnerRig.ACCOUNT;

    private final OwnerRig primary = new OwnerRig(1);
    private final OwnerRig standby = new OwnerRig(2);
    private final AccountOwner whole = primary.owner();

    private OutlinedHead stored() {
        return standby.log().outlinedHead(ACCOUNT).orElseThrow();
    }

    private List<Octets> missing() {
        return primary.log().entries(ACCOUNT, stored().head().seq(), 64).stream()
                .map(LogEntry::entry)
                .toList();
    }

    private void followWithoutLoading() {
        AccountOwner cold = standby.owner();
        LogFollower follower = cold.follower();
        assertEquals(stored().head().seq(), follower.state().seq());
        assertEquals(whole.current().counters(), follower.append(missing()).counters());
        assertFalse(cold.isLoaded());
    }

    @BeforeEach
    void begin() {
        for (String name : List.of("a", "b", "c")) {
            primary.create(whole, name);
            primary.append(whole, name, 40);
        }
        standby.owner().follower().append(missing());
    }

    @RepeatedTest(5)
    @Tag("slow")
    void noChangeLoadsTheAccountAndNoReaderGetsARoughOutline(RepetitionInfo seed) {
        var random = new Random(seed.getCurrentRepetition());
        var requests = new RandomRequests(random);
        int rough = 0;
        for (int i = 0; i < 200; i++) {
            try {
                whole.execute(Attempt.first(primary.newOp()), requests.next(whole.current()));
            } catch (MailException _) {
                continue; // some requests are meant to be rejected
            }
            if (random.nextInt(8) == 0) {
                AccountOwner loaded = standby.owner();
                var _ = loaded.current();
                loaded.follower().append(missing());
            } else {
                followWithoutLoading();
            }
            Optional<FollowedAccount> found = FollowedAccount.rough(ACCOUNT, stored());
            if (found.isPresent()) {
                rough++;
                assertTrue(
                        found.get().base().state().messageCount()
                                >= whole.current().messageCount());
            }
            AccountState read = standby.owner().cachedOutline();
            States.assertSame(Outline.of(whole.current()).state(), Outline.of(read).state());
            assertEquals(whole.current().quota(QuotaLimits.NONE), read.quota(QuotaLimits.NONE));
        }
        assertTrue(rough > 0);
        States.assertSame(whole.current(), standby.owner().current());
    }

    @Test
    void rejectsAnEntryThatFitsOnlyTheOutline() {
        MailboxState box = whole.current().requireMailbox(new MailboxName("a"));
        var used = new Uid(2);
        var move =
                new Change.MessagesMoved(
                        box.id(),
                        UidSet.of(new Uid(1)),
                        box.id(),
                        box.uidValidity(),
                        used,
                        Rights.NONE);
        primary.append(whole, "a", 1);
        var append =
                (Change.MessagesAppended) EntryCodec.decode(missing().getLast()).entry().change();
        var again =
                new Change.MessagesAppended(box.id(), box.uidValidity(), used, append.messages());

        for (Change change :
                List.of(
                        move,
                        move.asCopied(),
                        again,
                        new Change.MessageReplaced(box.id(), used, again))) {
            List<Octets> forged = List.of(nextWith(change));
            LogFollower follower = standby.owner().follower();
            assertEquals(
                    "An entry gives a UID again",
                    assertThrows(MailException.class, () -> follower.append(forged)).getMessage());
        }
        followWithoutLoading();
    }

    @Test
    void onlyTheTrueSizeMakesAnAccountTooLarge() {
        standby.inProcessWith(new DataSize(3 * HeapEstimate.ofMessages(170)));
        for (int i = 0; i < 3; i++) {
            whole.execute(
                    Attempt.first(primary.newOp()),
                    new Request.DeleteMailbox(new MailboxName("a")));
            followWithoutLoading();
            primary.create(whole, "a");
            primary.append(whole, "a", 40);
            standby.owner().follower().append(missing());
        }
        assertEquals(120, standby.owner().current().messageCount());

        primary.append(whole, "a", 51);
        LogFollower follower = standby.owner().follower();
        List<Octets> tooMany = missing();
        assertEquals(
                MailError.LIMIT,
                assertThrows(MailException.class, () -> follower.append(tooMany)).error());
    }

    private Octets nextWith(Change change) {
        EntryCodec.Linked next = EntryCodec.decode(missing().getFirst());
        Entry it = next.entry();
        var entry = new Entry(it.op(), it.request(), it.time(), it.actor(), it.origin(), change);
        return EntryCodec.encode(new EntryCodec.Linked(entry, next.predecessor(), 0));
    }
}
