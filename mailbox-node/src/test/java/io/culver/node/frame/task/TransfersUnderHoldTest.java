package io.culver.node.frame.task;

import static io.culver.node.frame.task.TargetAnswers.before;
import static io.culver.node.frame.task.TargetAnswers.checks;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailParts;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.NodeCatalogue;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.transfer.PackAccount;
import io.culver.node.feature.transfer.follow.FollowRun;
import io.culver.node.feature.transfer.follow.FollowedAccounts;
import io.culver.node.feature.transfer.follow.SourceAccount;
import io.culver.node.feature.transfer.grpc.AccountPartBatches;
import io.culver.node.feature.transfer.move.AccountReader;
import io.culver.node.feature.transfer.move.ArrivingHolds;
import io.culver.node.feature.transfer.move.MoveSections;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Table;
import io.culver.transfer.grpc.AccountMoves;
import io.culver.transfer.grpc.RemoteService;
import io.grpc.ClientInterceptor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Packs, moves and arrivals of accounts under legal hold. */
@Tag("slow")
class TransfersUnderHoldTest extends ExpiredMailFixture {
    private static final AccountMoves.Terms REPLACING = new AccountMoves.Terms(true, false);

    private TaskNode elsewhere(ClientInterceptor... calls) throws IOException {
        return elsewhere(MemoryStore.open(), calls);
    }

    private TaskNode elsewhere(Store store, ClientInterceptor... calls) throws IOException {
        nodes.add(new TaskNode(store, clock, folder.resolve("other" + nodes.size()), calls));
        return nodes.getLast();
    }

    /** Takes the step when the first message is on its way. */
    private void move(TaskNode target, AccountMoves.Terms terms, Runnable step) {
        var isDue = new AtomicBoolean(true);
        LongConsumer progress =
                messages -> {
                    if (messages > 0 && isDue.getAndSet(false)) {
                        step.run();
                    }
                };
        new AccountMoves(new RemoteService(home.own))
                .moveTo(new RemoteService(target.own), NAME, terms, progress);
    }

    private void move(TaskNode target) {
        move(target, REPLACING, () -> {});
    }

    private List<Hold> holds(TaskNode node) {
        return node.node.holds().store().holdsOf(ada);
    }

    private List<ModSeq> past(TaskNode node) {
        List<ModSeq> all = new ArrayList<>();
        owners(node).owner(ada).replayAll((_, seq, _) -> all.add(seq));
        return all;
    }

    private void assertKept(TaskNode target, EmailId email) {
        assertEquals(1, holds(home).size());
        assertEquals(holds(home), holds(target));
        HoldStore matters = target.node.holds().store();
        assertEquals(
                List.of(ada),
                matters.accounts(matters.matters().find(new MatterName("order-17")).orElseThrow()));
        clock.advance(BEYOND_RETENTION);
        assertTrue(hasAfterSweep(target, email));
        assertEquals(List.of(), owners(target).verify(ada).differences());
    }

    private void assertNotMoved(TaskNode target) {
        owners(home).statuses().requireOpen(ada);
        eventually(() -> target.service.mail().store().accountLog().head(ada).isEmpty());
        assertFalse(owners(target).guard().keeps(ada));
    }

    /** Each life has an archive of its own. */
    @Test
    void aMoveCarriesTheHoldAndOverAThousandArchives() throws IOException {
        hold(home);
        EmailId old = addExpired("ancient");
        for (int i = 0; i < 1_034; i++) {
            home.service.mail().lives().begin(ada, Optional.empty());
        }
        TaskNode target = elsewhere();

        move(target);

        assertKept(target, old);
        assertEquals(past(home), past(target));
        assertTrue(target.service.mail().store().snapshots().list(ada).size() > 1_024);
    }

    @Test
    void aHoldThatIsPlacedDuringAMoveGoesAlong() throws IOException {
        EmailId email = add("recent", 10);
        delete("recent");
        TaskNode target = elsewhere();

        move(target, REPLACING, () -> hold(home));

        assertKept(target, email);
    }

    @Test
    void nothingIsSweptBetweenTheLogAndTheHold() throws IOException {
        hold(home);
        EmailId old = addExpired("ancient");
        var sweeps = new AtomicInteger();
        TaskNode target =
                elsewhere(
                        before(
                                "StoreMarks.markHolds",
                                () -> {
                                    if (has(nodes.getLast(), old)) {
                                        sweeps.incrementAndGet();
                                        var _ = hasAfterSweep(nodes.getLast(), old);
                                    }
                                }));

        move(target);

        assertTrue(sweeps.get() > 0);
        assertKept(target, old);
    }

    @Test
    void aPackCarriesAnAccountThatASweepHasLeftHalfDeleted() throws IOException {
        EmailId gone = add("gone", 10);
        EmailId cut = add("cut", 300_000);
        delete("gone");
        delete("cut");
        hold(home);
        store.messages().delete(ada, gone);
        BlobId blob = ContentBlob.of(ada, cut);
        Octets first = store.blobs().getUnencrypted(blob, 0);
        store.blobs().delete(blob, 3);
        store.blobs().putUnencrypted(blob, 0, first);
        TaskNode target = elsewhere();

        assertEquals(1, unpack(target, OPERATOR, pack(OPERATOR), false));

        assertKept(target, cut);
    }

    @Test
    void anErasedAccountIsReadWithItsPast() throws IOException {
        hold(home);
        EmailId old = addExpired("ancient");
        DirectoryEntry entry = home.accounts().names().entry(NAME);
        home.accounts().deletion().deleteNow(NAME);
        remove(home);
        var reader = new AccountReader(owners(home), store, store.accounts(), NodeCatalogue.ALL);
        Path file = folder.resolve("erased");
        TaskNode target = elsewhere();

        AccountPartBatches.pack(
                file, _ -> {}, out -> reader.readToTheEnd(entry, ModSeq.ZERO, Set.of(), out));

        assertEquals(1, unpack(target, OPERATOR, Files.readAllBytes(file), false));
        assertKept(target, old);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePackOfAnAdministratorHasOnlyWhatTheUserCanRestore(boolean beginsWithLife)
            throws IOException {
        hold(home);
        EmailId recent = add("recent", 10);
        EmailId old = addExpired("ancient");
        int expired = past(home).size();
        Instant before = clock.instant().minusSeconds(1);
        if (beginsWithLife) {
            home.service.mail().lives().begin(ada, Optional.empty());
        }
        delete("recent");
        home.service.mail().lives().begin(ada, Optional.empty());
        EmailId present = add("present", 10);
        TaskNode target = elsewhere();

        byte[] pack = pack(home.administrator("root"));

        for (String word : List.of("ancient", "order-17")) {
            assertTrue(new String(pack(OPERATOR), StandardCharsets.ISO_8859_1).contains(word));
            assertFalse(new String(pack, StandardCharsets.ISO_8859_1).contains(word), word);
        }
        assertEquals(2, unpack(target, target.administrator("root"), pack, false));
        assertFalse(has(target, old) || owners(target).guard().keeps(ada));
        List<ModSeq> arrived = past(target);
        arrived.removeLast(); // its new life
        assertEquals(past(home).stream().skip(expired).toList(), arrived);
        assertEquals(1, owners(target).owner(ada).at(before).messageCount());
        assertEquals(List.of(), owners(target).verify(ada).differences());
        assertTrue(hasAfterSweep(target, recent));
        clock.advance(BEYOND_RETENTION);
        assertFalse(hasAfterSweep(target, recent));
        assertTrue(has(target, present));
    }

    @Test
    void soHasThatOfANewAccountAndOfAnIdleOne() throws IOException {
        Caller root = home.administrator("root");
        hold(home);
        add("present", 10);
        add("last", 10);
        List<Runnable> steps = List.of(() -> {}, () -> addExpired("ancient"), () -> delete("last"));
        for (Runnable step : steps) {
            step.run();
            TaskNode target = elsewhere();
            assertEquals(2, unpack(target, OPERATOR, pack(root), false));
            assertEquals(List.of(), owners(target).verify(ada).differences());
        }
    }

    @Test
    void administratorsGetNeitherCountNorFileOfTheOperatorsPack() {
        long task = home.start(OPERATOR, new PackAccount(NAME));
        assertTrue(home.finish(task).result().isPresent());

        var root = home.administrator("root");
        assertTrue(home.run(root, new ShowTask(task)).result().isPresent(), "as before 0.5");
        hold(home);
        Task shown = home.run(root, new ShowTask(task));

        assertEquals(TaskState.DONE, shown.state());
        assertEquals(Optional.empty(), shown.result());
    }

    @Test
    void administratorsNeitherMoveNorUnpackAHold() throws IOException {
        add("present", 10);
        TaskNode target = elsewhere();
        var terms = new AccountMoves.Terms(false, false, false);

        String late = refuses(MailError.CANNOT, () -> move(target, terms, () -> hold(home)));
        assertNotMoved(target);
        byte[] pack = pack(OPERATOR);

        assertFalse(late.contains("hold"), late);
        assertEquals(late, refuses(MailError.CANNOT, () -> move(target, terms, () -> {})));
        assertEquals(
                late,
                refuses(
                        MailError.CANNOT,
                        () -> unpack(target, target.administrator("root"), pack, false)));
        assertNotMoved(target);
    }

    @Test
    void nothingReplacesADeletedOrErasedAccount() throws IOException {
        TaskNode target = elsewhere();
        byte[] empty = pack(OPERATOR);
        EmailId email = add("present", 10);
        assertEquals(1, unpack(target, OPERATOR, pack(OPERATOR), false));
        hold(target);
        List<Runnable> steps =
                List.of(() -> target.accounts().deletion().delete(NAME), () -> remove(target));

        for (Runnable step : steps) {
            step.run();
            refuses(MailError.CANNOT, () -> unpack(target, OPERATOR, empty, true));
            refuses(MailError.CANNOT, () -> unpack(target, OPERATOR, empty, false));
            refuses(MailError.CANNOT, () -> move(target));
            assertTrue(has(target, email));
        }
    }

    /** The target reads its mark between the last check and the deletion. */
    @Test
    void norIfTheHoldComesAfterTheLastCheck() throws IOException {
        var answered =
                new AtomicInteger(); // one check for the first arrival, and two for the second
        Store store =
                before(
                        "StoreMarks.release",
                        () -> {
                            if (answered.compareAndSet(3, 0)) {
                                hold(nodes.getLast());
                            }
                        });
        TaskNode target =
                elsewhere(
                        store,
                        checks(it -> {
                            answered.incrementAndGet();
                            return it;
                        }));
        EmailId email = add("present", 10);
        assertEquals(1, unpack(target, OPERATOR, pack(OPERATOR), false));
        target.accounts().deletion().delete(NAME);
        hold(home);
        byte[] pack = pack(OPERATOR);

        refuses(MailError.CANNOT, () -> unpack(target, OPERATOR, pack, true));

        target.accounts().deletion().undelete(NAME, UnaryOperator.identity());
        assertTrue(has(target, email));
        assertEquals(List.of(), owners(target).verify(ada).differences());
    }

    @Test
    void anArrivalThatDiedBeforeItsNamesCanBeRepeated() throws IOException {
        hold(home);
        EmailId old = addExpired("ancient");
        byte[] pack = pack(OPERATOR);
        TaskNode target = elsewhere();
        assertEquals(1, unpack(target, OPERATOR, pack, false));
        AccountStore accounts = target.service.accounts().store();
        assertTrue(accounts.directory().delete(NAME, clock.instant()));
        accounts.directory().forgetDeletion(ada);
        // Without the mark, it could be an account whose names a restore has lost.
        refuses(MailError.CANNOT, () -> unpack(target, OPERATOR, pack, true));
        var mark = new ArrivingHolds.Unconfirmed(List.of(holds(home).getFirst().matter()));
        assertTrue(
                new Table<>(
                                accounts.registry(),
                                MoveSections.ARRIVING.of(ada),
                                ArrivingHolds.Unconfirmed.class)
                        .add(ada.toString(), mark));

        assertEquals(1, unpack(target, OPERATOR, pack, false));

        assertKept(target, old);
    }

    @Test
    void anAccountWithADamagedHoldStays() throws IOException {
        assertTrue(
                store.accounts()
                        .registry()
                        .add(
                                new Registry.Row(
                                        CoreSections.HOLD.of(ada).text(),
                                        ada.toString(),
                                        Octets.wrap(new byte[] {1}))));
        TaskNode target = elsewhere();

        refuses(MailError.CORRUPTION, () -> move(target));

        assertNotMoved(target);
    }

    @Test
    void anEmptiedAccountFollowsNoOtherServer() {
        MailParts mail = home.service.mail();
        var followed =
                new FollowedAccounts(
                        mail.owners(),
                        mail.appends(),
                        store.messages(),
                        mail.uidls(),
                        store.accounts().sharing(),
                        home.service.accounts().domains(),
                        mail.notices(),
                        clock);
        DirectoryEntry entry = home.accounts().names().entry(NAME);
        var source = new SourceAccount(List.of(), List.of(), Map.of(), Map.of(), false);
        EmailId email = add("recent", 10);
        delete("recent");
        FollowRun begun = followed.beginCopying(entry, source);
        hold(home);

        refuses(MailError.CANNOT, () -> begun.end(false, false, Optional.empty()));
        refuses(MailError.CANNOT, () -> followed.beginCopying(entry, source));

        assertTrue(has(home, email));
    }
}
