package io.culver.mailbox.owner;

import static io.culver.mailbox.domain.Story.uids;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.Story;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads of damaged data fail, and nothing is changed or guessed. */
class DamageTest {
    private final List<DamagedLog> logs = new ArrayList<>();
    private final OwnerRig rig =
            new OwnerRig(5)
                    .withLog(it -> {
                        logs.add(new DamagedLog(it));
                        return logs.getFirst();
                    });
    private final AccountOwner writer = rig.owner();

    DamageTest() {
        rig.create(writer, "a");
        for (int i = 0; i < 5; i++) {
            rig.append(writer, "a", 1);
        }
    }

    private DamagedLog log() {
        return logs.getFirst();
    }

    private static void assertCorrupt(Executable step) {
        assertEquals(MailError.CORRUPTION, assertThrows(MailException.class, step).error());
    }

    private double damagedAccounts() {
        return rig.meters().get("culver_owner_damages_total").counter().count();
    }

    private static LogEntry with(LogEntry it, Octets octets) {
        return new LogEntry(it.seq(), it.commit(), octets);
    }

    private static List<LogEntry> replace(List<LogEntry> all, int index, Octets octets) {
        List<LogEntry> others = new ArrayList<>(all);
        others.set(index, with(all.get(index), octets));
        return others;
    }

    /** The entry with a later format version. */
    private static Octets ofNewerFormat(Octets entry) {
        byte[] octets = entry.toArray();
        octets[0] = 100;
        return sealed(octets);
    }

    /** An undamaged entry with a change that this version does not know. */
    private static Octets ofUnknownMeaning() {
        return sealed(new byte[] {1, 0, 0, 0, 0, 7, 7, 7});
    }

    private static Octets sealed(byte[] octets) {
        CRC32C crc = new CRC32C();
        crc.update(octets, 0, 1);
        crc.update(octets, 5, octets.length - 5);
        for (int i = 0; i < 4; i++) {
            octets[1 + i] = (byte) (crc.getValue() >> (24 - 8 * i));
        }
        return Octets.wrap(octets);
    }

    private static Octets flipped(Octets entry) {
        byte[] octets = entry.toArray();
        octets[octets.length / 2] ^= 4;
        return Octets.wrap(octets);
    }

    private static Octets cut(Octets entry) {
        byte[] octets = new byte[entry.size() - 1];
        entry.asReadOnlyBuffer().get(octets);
        return Octets.wrap(octets);
    }

    /** The fourth entry of another account with the same history. */
    private static Octets foreign() {
        OwnerRig other = new OwnerRig(5);
        AccountId stranger = new AccountId(new UUID(9, 9));
        other.log().create(stranger, Head.EMPTY);
        AccountOwner owner = other.node().owner(stranger);
        other.create(owner, "a");
        for (int i = 0; i < 5; i++) {
            other.append(owner, "a", 1);
        }
        return other.log().entries(stranger, new ModSeq(3), 1).getFirst().entry();
    }

    private static List<LogEntry> swapped(List<LogEntry> all) {
        return replace(replace(all, 3, all.get(4).entry()), 4, all.get(3).entry());
    }

    private static List<LogEntry> without(List<LogEntry> all, int index) {
        List<LogEntry> others = new ArrayList<>(all);
        others.remove(index);
        return others;
    }

    private static List<LogEntry> renumbered(List<LogEntry> all) {
        List<LogEntry> others = new ArrayList<>();
        for (LogEntry it : all) {
            var seq = new ModSeq(others.size() + 1);
            others.add(new LogEntry(seq, it.commit(), it.entry()));
        }
        return others;
    }

    private static final Map<String, UnaryOperator<List<LogEntry>>> DAMAGES =
            Map.of(
                    "flipped", it -> replace(it, 3, flipped(it.get(3).entry())),
                    "cut short", it -> replace(it, 3, cut(it.get(3).entry())),
                    "swapped", DamageTest::swapped,
                    "missing", it -> without(it, 3),
                    "missing, others moved up", it -> renumbered(without(it, 3)),
                    "missing at the end", it -> it.subList(0, it.size() - 1),
                    "duplicated", it -> replace(it, 3, it.get(2).entry()),
                    "of another account", it -> replace(it, 3, foreign()),
                    "newer: format", it -> replace(it, 3, ofNewerFormat(it.get(3).entry())),
                    "newer: meaning", it -> replace(it, 3, ofUnknownMeaning()));

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "flipped",
                "cut short",
                "swapped",
                "missing",
                "missing, others moved up",
                "missing at the end",
                "duplicated",
                "of another account",
                "newer: format",
                "newer: meaning"
            })
    void aDamagedLogIsDetectedAndAcceptsNoChanges(String damage) {
        UnaryOperator<List<LogEntry>> how = DAMAGES.getOrDefault(damage, it -> it);
        log().entries = how;
        Head before = log().head(OwnerRig.ACCOUNT).orElseThrow();
        AccountOwners node = rig.node();
        AccountOwner reader = node.owner(OwnerRig.ACCOUNT);

        assertCorrupt(reader::current);
        assertCorrupt(() -> rig.create(reader, "b"));
        node.close();

        assertEquals(1, damagedAccounts());
        boolean isFrozen = !damage.startsWith("newer"); // newer nodes can use the log
        assertEquals(
                before.with(isFrozen ? Head.Status.FROZEN : Head.Status.OPEN),
                log().head(OwnerRig.ACCOUNT).orElseThrow());
    }

    @Test
    void reportsDataOfNewerVersions() {
        log().entries = it -> replace(it, 3, ofNewerFormat(it.get(3).entry()));
        var refusal = assertThrows(MailException.class, () -> rig.owner().current());
        assertEquals(
                "Stored data were written by a newer version: upgrade this node",
                refusal.getMessage());
    }

    /** What this node has in memory is correct, so open mail can still be read. */
    @Test
    void readsSucceedAndChangesAreRefused() {
        AccountOwner reader = rig.owner();
        AccountState known = reader.current();
        rig.append(writer, "a", 1);
        log().entries = it -> replace(it, it.size() - 1, flipped(it.getLast().entry()));

        assertCorrupt(reader::current);
        assertEquals(known.seq(), reader.cached().seq());
        assertEquals(5, reader.cached().mailboxes().iterator().next().messages().count());
        log().entries = UnaryOperator.identity();
        assertCorrupt(() -> rig.create(reader, "b"));
        assertEquals(6, reader.current().mailboxes().iterator().next().messages().count());
    }

    /** The search service then indexes all mail, for which it needs no history. */
    @Test
    void searchesContinueIfOnlyThePastIsDamaged() {
        for (int i = 0; i < CheckpointLimits.TAIL_ENTRIES; i++) {
            rig.append(writer, "a", 1);
        }
        eventually(() -> log().head(OwnerRig.ACCOUNT).flatMap(Head::checkpoint).isPresent());
        log().entries = it -> replace(it, 1, flipped(it.get(1).entry()));
        AccountOwner reader = rig.owner();
        assertCorrupt(() -> reader.changes().contentsSince(ModSeq.ZERO));

        assertEquals(
                5 + CheckpointLimits.TAIL_ENTRIES,
                reader.changes().contentsToSearch(ModSeq.ZERO).emails().getLongCardinality());
        var damaged = new EntryId(new ModSeq(2), new EntryHash(new UUID(1, 2)));
        assertEquals(Optional.empty(), reader.changes().contentsSince(new ModSeq(1), damaged));
    }

    /** Two nodes have committed different entries with the same number. */
    @Test
    void detectsAForkOfTheLog() {
        EntryHash other = new EntryHash(new UUID(1, 2));
        log().head =
                it ->
                        new Head(
                                it.seq(),
                                it.commit(),
                                Optional.of(other),
                                it.checkpoint(),
                                it.floor());

        assertCorrupt(writer::current);
        assertCorrupt(() -> rig.owner().current());
        assertCorrupt(() -> rig.append(writer, "a", 1));
    }

    @Test
    void detectsAHeadThatNamesAnotherEntry() {
        for (long seq : new long[] {1, 5, 8, 70}) {
            log().head =
                    it ->
                            new Head(
                                    new ModSeq(seq),
                                    it.commit(),
                                    it.hash(),
                                    it.checkpoint(),
                                    it.floor());
            assertCorrupt(() -> rig.owner().current());
        }
    }

    @Test
    void verifiesTheChainAcrossACheckpoint() {
        AccountOwners node = rig.node();
        MailboxState a = node.owner(OwnerRig.ACCOUNT).current().mailboxes().iterator().next();
        node.owner(OwnerRig.ACCOUNT)
                .execute(rig.newOp(), new Request.StoreFlags(a.id(), uids(1, 2), Story.add("one")));
        node.close();
        rig.append(rig.owner(), "a", 1);
        assertEquals(6, rig.owner().current().mailboxes().iterator().next().messages().count());

        Head head = log().head(OwnerRig.ACCOUNT).orElseThrow();
        int tail = Math.toIntExact(head.checkpoint().orElseThrow().seq().value());
        log().entries = it -> replace(it, tail, it.get(tail - 1).entry());
        assertCorrupt(() -> rig.owner().current());
    }

    @Test
    void detectsMissingAndForeignCheckpoints() {
        AccountOwners node = rig.node();
        node.owner(OwnerRig.ACCOUNT).current();
        node.close();
        for (long seq : new long[] {3, 7}) {
            log().head =
                    it ->
                            it.with(
                                    Optional.of(
                                            new Checkpoint(
                                                    new ModSeq(seq),
                                                    new ObjectId(new UUID(4, seq)))),
                                    it.floor());
            assertCorrupt(() -> rig.owner().current());
        }
    }

    /** Without the entries below the checkpoint, mail can be read, but older changes cannot. */
    @Test
    void mailIsReadableIfOnlyThePastIsDamaged() {
        AccountOwners node = rig.node();
        node.owner(OwnerRig.ACCOUNT).current();
        node.close();
        log().entries = it -> replace(it, 3, flipped(it.get(3).entry()));
        AccountOwner reader = rig.owner();
        MailboxState a = reader.current().mailboxes().iterator().next();

        assertCorrupt(() ->
                reader.changes().ofMailbox(a.id(), new ModSeq(2), ModSeq.ZERO, new Actor.Owner()));
        assertEquals(5, reader.current().mailboxes().iterator().next().messages().count());
        assertCorrupt(() -> rig.append(reader, "a", 1));
    }

    private void checkpoint() {
        AccountOwners node = rig.node();
        node.owner(OwnerRig.ACCOUNT).current();
        node.close();
    }

    /** A checkpoint reads the entries that it trims. */
    @Test
    void checkpointsDetectDamagedEntries() {
        checkpoint();
        log().entries = it -> replace(it, 3, flipped(it.get(3).entry()));
        rig.bounded(new LogBounds(512, 2, 0));
        AccountOwners node = rig.node();
        rig.append(node.owner(OwnerRig.ACCOUNT), "a", 1);
        Head before = log().head(OwnerRig.ACCOUNT).orElseThrow();
        node.close();

        assertEquals(1, damagedAccounts());
        assertEquals(before.with(Head.Status.FROZEN), log().head(OwnerRig.ACCOUNT).orElseThrow());
    }

    @Test
    void sweepingDetectsDamageAndDeletesNothing() {
        checkpoint();
        log().entries = it -> replace(it, 3, flipped(it.get(3).entry()));
        rig.with(Clock.offset(Clock.systemUTC(), Duration.ofDays(15)));
        Head before = log().head(OwnerRig.ACCOUNT).orElseThrow();
        AccountOwners node = rig.node();
        node.retention().sweep(OwnerRig.ACCOUNT);

        assertEquals(1, damagedAccounts());
        assertEquals(before.with(Head.Status.FROZEN), log().head(OwnerRig.ACCOUNT).orElseThrow());
        assertFalse(node.retention().sweep(OwnerRig.ACCOUNT));
    }

    @Test
    void restoringDetectsDamage() {
        checkpoint();
        log().entries = it -> replace(it, 3, flipped(it.get(3).entry()));
        assertCorrupt(() -> rig.owner().replay(Optional.empty(), (_, _, _) -> true));
        assertEquals(1, damagedAccounts());
    }

    /** Nodes that have not seen the damage, even those started later, can still read. */
    @Test
    void allNodesRefuseChangesOfADamagedAccount() {
        log().entries = it -> replace(it, 3, flipped(it.get(3).entry()));
        assertCorrupt(() -> rig.owner().current());
        log().entries = UnaryOperator.identity();

        assertCorrupt(() -> rig.append(writer, "a", 1));
        AccountOwner later = rig.owner();
        assertEquals(5, later.current().mailboxes().iterator().next().messages().count());
        assertCorrupt(() -> rig.append(later, "a", 1));
        assertEquals(5, writer.current().mailboxes().iterator().next().messages().count());
        assertEquals(3, damagedAccounts());
    }

    /**
     * A node whose change is refused has found no damage itself, and must not freeze the log again.
     */
    @Test
    void aLogThatIsThawedWhileAChangeIsRefusedStaysThawed() {
        AccountLog.freeze(log(), OwnerRig.ACCOUNT);
        log().onRefusal = () -> AccountLog.thaw(log(), OwnerRig.ACCOUNT);
        assertCorrupt(() -> rig.append(writer, "a", 1));

        rig.append(writer, "a", 1);
        assertEquals(0, damagedAccounts());
    }

    /** The verification read the data before another node found them damaged. */
    @Test
    void aLogThatIsFrozenWhileItIsVerifiedStaysFrozen() {
        AccountOwners node = rig.node();
        log().entries =
                it -> {
                    log().entries = UnaryOperator.identity();
                    AccountLog.freeze(log(), OwnerRig.ACCOUNT);
                    assertFalse(node.retention().sweep(OwnerRig.ACCOUNT));
                    return it;
                };
        assertEquals(List.of(), node.verify(OwnerRig.ACCOUNT).differences());

        assertTrue(log().head(OwnerRig.ACCOUNT).orElseThrow().isFrozen());
        assertEquals(List.of(), node.verify(OwnerRig.ACCOUNT).differences());
        assertFalse(log().head(OwnerRig.ACCOUNT).orElseThrow().isFrozen());
    }

    /** Each checkpoint has been replaced by the time it is read. */
    @Test
    void anAccountThatChangesFasterThanItIsReadIsNotDamaged() {
        AtomicLong checkpoints = new AtomicLong();
        log().head =
                it ->
                        it.with(
                                Optional.of(
                                        new Checkpoint(
                                                it.seq(),
                                                new ObjectId(
                                                        new UUID(4, checkpoints.getAndAdd(1))))),
                                it.floor());
        var refusal = assertThrows(MailException.class, () -> rig.owner().current());
        assertEquals(MailError.UNAVAILABLE, refusal.error());
        log().head = UnaryOperator.identity();

        rig.append(writer, "a", 1);
        assertEquals(0, damagedAccounts());
    }

    @Test
    void freezingIsRetriedWithTheNextChange() {
        log().cannotFreeze = true;
        log().entries = it -> replace(it, 3, flipped(it.get(3).entry()));
        AccountOwner reader = rig.owner();
        assertCorrupt(reader::current);
        log().entries = UnaryOperator.identity();
        assertCorrupt(() -> rig.append(reader, "a", 1));
        rig.append(writer, "a", 1);

        log().cannotFreeze = false;
        assertCorrupt(() -> rig.append(reader, "a", 1));
        assertCorrupt(() -> rig.append(writer, "a", 1));
    }

    @Test
    void anUnavailableStoreIsNotDamage() {
        checkpoint();
        log().entries =
                _ -> {
                    throw new MailException(MailError.UNAVAILABLE, "The store does not answer");
                };
        rig.with(Clock.offset(Clock.systemUTC(), Duration.ofDays(15)));
        assertThrows(MailException.class, () -> rig.node().verify(OwnerRig.ACCOUNT));
        assertThrows(MailException.class, () -> rig.owner().replayAll((_, _, _) -> true));
        rig.node().retention().sweep(OwnerRig.ACCOUNT);
        log().entries = UnaryOperator.identity();

        rig.append(rig.owner(), "a", 1);
        assertEquals(0, damagedAccounts());
    }

    /** Another node's checkpoint has archived the entries that this one is about to archive. */
    @Test
    void entriesTrimmedByAnotherNodeAreNotDamage() {
        List<Runnable> meanwhile = new ArrayList<>();
        OwnerRig other =
                new OwnerRig(6)
                        .bounded(new LogBounds(512, 2, 0))
                        .withLog(it ->
                                new ForwardingLog(it) {
                                    @Override
                                    public List<LogEntry> entries(
                                            AccountId account, ModSeq since, int limit) {
                                        if (!meanwhile.isEmpty()) {
                                            meanwhile.removeFirst().run();
                                        }
                                        return super.entries(account, since, limit);
                                    }
                                });
        AccountOwners slow = other.node();
        other.create(slow.owner(OwnerRig.ACCOUNT), "a");
        other.append(slow.owner(OwnerRig.ACCOUNT), "a", 1);
        other.append(slow.owner(OwnerRig.ACCOUNT), "a", 1);
        meanwhile.add(() -> {
            AccountOwners faster = other.node();
            other.append(faster.owner(OwnerRig.ACCOUNT), "a", 1);
            faster.close();
        });
        slow.close();

        assertEquals(List.of(), meanwhile);
        assertTrue(other.log().head(OwnerRig.ACCOUNT).orElseThrow().floor().value() > 0);
        other.append(other.owner(), "a", 1);
        assertEquals(0, other.meters().get("culver_owner_damages_total").counter().count());
    }
}
