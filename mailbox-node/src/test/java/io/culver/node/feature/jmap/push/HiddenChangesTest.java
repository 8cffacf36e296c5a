package io.culver.node.feature.jmap.push;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.email.EmailView;
import io.culver.mailbox.email.EmailViews;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.email.EmailState;
import io.culver.model.email.ObjectChanges;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A guest's states and pushes show no change of a mailbox that they may not read. */
class HiddenChangesTest {
    private static final Actor.Guest GUEST = new Actor.Guest(new AccountId(new UUID(2, 1)));
    private static final UidSet ALL = UidSet.of(new Uid(1), new Uid(Uid.MAX));
    private static final AccountUse USE = new AccountUse(OwnerRig.ACCOUNT, GUEST);

    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig = new OwnerRig(1).with(clock).retaining(Duration.ofDays(2));
    private final AccountOwners node = rig.node();

    private AccountOwner owner() {
        return node.owner(OwnerRig.ACCOUNT);
    }

    private static EmailViews views(AccountOwners at) {
        return new EmailViews(
                at,
                new EmailViews.Turns() {
                    @Override
                    public <T> T inTurn(EmailView view, Supplier<T> work) {
                        return work.get();
                    }
                });
    }

    private void execute(Request request) {
        owner().execute(rig.newOp(), request);
    }

    private void share(String mailbox, String rights) {
        execute(
                new Request.SetAcl(
                        new MailboxName(mailbox),
                        new AclIdentifier.Anyone(),
                        false,
                        new RightsChange.Replace(Rights.parse(rights))));
    }

    private void rename(String from, String to) {
        execute(new Request.RenameMailbox(new MailboxName(from), new MailboxName(to)));
    }

    @BeforeEach
    void shareSome() {
        List.of("team", "listed", "own", "extra").forEach(it -> rig.create(owner(), it));
        share("team", "lr");
        share("listed", "l");
    }

    /** Otherwise a change of flags would be pushed as {@code EmailDelivery}. RFC 8621 §1.5 */
    @Test
    void aNodeThatIsBehindTheHeadAnnouncesNoDeliveryForAnotherChange() {
        AccountUse own = AccountUse.own(OwnerRig.ACCOUNT);
        AccountOwners behind = rig.node();
        EmailViews views = views(behind);
        ModSeq before = behind.owner(OwnerRig.ACCOUNT).current().seq();
        rename("extra", "other");

        assertFalse(views.mayHaveNew(own, before, views.state(own).seq()));
    }

    private void changeHidden(RandomGenerator random) {
        String mailbox = random.nextBoolean() ? "own" : "listed";
        MailboxId id = owner().current().requireMailbox(new MailboxName(mailbox)).id();
        String fresh = "m" + random.nextLong(Long.MAX_VALUE);
        switch (random.nextInt(7)) {
            case 0 ->
                    execute(
                            new Request.StoreFlags(
                                    id,
                                    ALL,
                                    new FlagChange.Add(Flags.of(Flag.SEEN, Flag.DELETED))));
            case 1 -> execute(new Request.Expunge(id, ALL));
            case 2 -> execute(new Request.Subscribe(new MailboxName(fresh)));
            case 3 -> {
                rig.create(owner(), fresh);
                rename(fresh, "team/" + fresh);
            }
            case 4 -> {
                rig.create(owner(), fresh);
                execute(new Request.DeleteMailbox(new MailboxName(fresh)));
            }
            default -> rig.append(owner(), mailbox, 1);
        }
    }

    private void changeVisible(RandomGenerator random) {
        var extra = owner().current().requireMailbox(new MailboxName("extra"));
        String fresh = "team/m" + random.nextLong(Long.MAX_VALUE);
        switch (random.nextInt(3)) {
            case 0 -> share("extra", extra.acl().isEmpty() ? "lr" : "");
            case 1 -> {
                rig.create(owner(), fresh);
                rename(fresh, fresh + "x");
            }
            default -> rig.append(owner(), "team", 1);
        }
    }

    /** Whether an entry after this one makes a push to the guest. */
    private boolean isPushedSince(ModSeq since) {
        List<AccountState> states = new ArrayList<>();
        List<Entry> entries = new ArrayList<>();
        states.add(
                owner().replay(
                                Optional.empty(),
                                (before, seq, entry) ->
                                        !seq.isAfter(since)
                                                || (states.add(before) && entries.add(entry))));
        for (int i = 0; i < entries.size(); i++) {
            Entry it = entries.get(i);
            var decided =
                    new LogReceiver.Decided(
                            states.get(i),
                            it.change(),
                            it.origin(),
                            states.get(i + 1),
                            it,
                            Optional.empty(),
                            Optional.empty(),
                            UidSet.EMPTY);
            if (SharedChange.of(decided).anyMatch(change -> change.concerns(GUEST))) {
                return true;
            }
        }
        return false;
    }

    /** At a node that has no earlier state in memory. */
    private ObjectChanges emailsSince(EmailState state) {
        EmailViews other = views(rig.node());
        return other.changes(
                other.at(USE, other.state(USE).seq()),
                ObjectChanges.Type.EMAIL,
                state.toString(),
                500);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void onlyWhatTheGuestSeesMakesAStateOrAPush(long seed) {
        var random = new SplittableRandom(seed);
        Map<EmailState, Long> counts = new HashMap<>();
        for (int step = 0; step < 80; step++) {
            EmailState before = views(node).state(USE);
            ModSeq seq = owner().current().seq();
            counts.put(before, sharedMessages());
            boolean isVisible = random.nextInt(4) == 0;
            if (isVisible) {
                changeVisible(random);
            } else {
                changeHidden(random);
            }
            EmailState after = views(node).state(USE);
            assertEquals(isVisible, !after.equals(before), "state in step " + step);
            assertEquals(isVisible, isPushedSince(seq), "push in step " + step);
            assertEquals(Optional.of(after), EmailViews.stateOf(rig.owner(), GUEST));
        }
        counts.forEach((state, count) ->
                assertEquals(sharedMessages() - count, emailsSince(state).created().size()));
    }

    private long sharedMessages() {
        return owner().current().requireMailbox(new MailboxName("team")).messages().count();
    }

    @Test
    void theStateOfAQuietMailboxOutlastsTheRetention() {
        EmailState outdated = views(node).state(USE);
        rig.append(owner(), "team", 1);
        EmailState quiet = views(node).state(USE);
        for (int day = 0; day < 30; day++) {
            rig.append(owner(), "own", 1);
            clock.advance(Duration.ofDays(1));
            node.retention().sweep(OwnerRig.ACCOUNT);
        }
        rig.append(owner(), "team", 1);

        assertEquals(1, emailsSince(quiet).created().size());
        assertUnknown(outdated);
    }

    /** Version 0.4 gave guests such states. */
    @Test
    void aStateThatNamesAnEntryIsUnknown() {
        EmailState entry = EmailViews.stateOf(rig.lastEntry());
        assertUnknown(entry);
        rig.append(owner(), "own", 1);
        assertUnknown(entry);
    }

    private void assertUnknown(EmailState state) {
        assertEquals(
                MailError.CANNOT,
                assertThrows(MailException.class, () -> emailsSince(state)).error());
    }
}
