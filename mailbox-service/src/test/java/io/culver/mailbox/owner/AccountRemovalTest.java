package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.intent.Intents;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Intent;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.StoredCredential;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.SweepShare;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.SlimMetasContract;
import io.culver.mailbox.upkeep.AccountRemoval;
import io.culver.mailbox.upkeep.SweepRounds;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.NewAccount;
import io.culver.model.Octets;
import io.culver.testkit.ManualClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All data of a deleted account are removed, but not before its retention has ended. */
class AccountRemovalTest {
    private static final LoginName LOGIN = new LoginName("ada@example.org");
    private static final MailboxName A = new MailboxName("a");

    /** The hash of "secret" by another system. */
    private static final String HASH = "{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ=";

    private static final List<EmailId> EMAILS =
            LongStream.range(1, 1000).mapToObj(EmailId::new).toList();

    /** The batches of the large account, with the ids that are reserved ahead. */
    private static final int LARGE = 32;

    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig = new OwnerRig(31).with(clock);
    private int pausesUntilTheEnd = Integer.MAX_VALUE;

    /** Stores three messages, and a part of a fourth. The first two are in a checkpoint. */
    private void fill() {
        AccountOwners node = rig.node();
        rig.create(node.owner(OwnerRig.ACCOUNT), A.value());
        upload(node, true);
        upload(node, true);
        node.close();
        AccountOwners next = rig.node();
        upload(next, true);
        upload(next, false);
        var entry = new DirectoryEntry(LOGIN, OwnerRig.ACCOUNT, new PasswordHash("$x$"));
        assertTrue(rig.store().accounts().directory().add(entry));
        var credential = new StoredCredential("second-factor", Octets.EMPTY);
        assertTrue(rig.store().accounts().credentials().add(OwnerRig.ACCOUNT, credential));
    }

    private void upload(AccountOwners node, boolean isWhole) {
        var notices = new NewMailNotices((_, _) -> {}, Runnable::run);
        var appends =
                new AppendMessages(
                        node, rig.store(), notices, clock, new Random(5), Runnable::run, false);
        var upload = appends.begin(OwnerRig.ACCOUNT, Attempt.first(rig.newOp()), A);
        upload.start(new DataSize(200_000), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.allocate(150_000));
        if (isWhole) {
            upload.write(ByteBuffer.allocate(50_000));
            upload.commit();
        }
    }

    private void delete() {
        rig.node().statuses().close(OwnerRig.ACCOUNT);
        assertTrue(rig.store().accounts().directory().delete(LOGIN, clock.instant()));
    }

    @Test
    void deletesMailAtOnceIfTold() {
        fill();
        AccountOwners node = rig.node();
        try (var passwords =
                new Passwords(
                        clock,
                        new Random(7),
                        DataSize.ofKibibytes(8),
                        1,
                        Passwords.REMEMBERED,
                        rig.meters())) {
            var accounts =
                    new Accounts(
                            rig.store().accounts(),
                            rig.mail(node),
                            passwords,
                            clock,
                            new Random(7));
            accounts.deletion().deleteNow(LOGIN);
            assertEquals(0, contents());
            assertEquals(List.of(), rig.store().accounts().credentials().list(OwnerRig.ACCOUNT));
            var refusal =
                    assertThrows(
                            MailException.class,
                            () -> accounts.deletion().undelete(LOGIN, UnaryOperator.identity()));
            assertEquals(MailError.NO_SUCH_ACCOUNT, refusal.error());
        }
        round();
        assertEquals(1, deletions(), "an upload could still be under way");
        clock.advance(RetentionLimits.SWEEP_DELAY);
        round();
        assertEquals(0, deletions());
        assertEquals(Optional.empty(), rig.store().accountLog().head(OwnerRig.ACCOUNT));
    }

    private void round() {
        AccountOwners node = rig.node();
        var rounds =
                new SweepRounds(
                        rig.store().accounts().directory(),
                        node.retention()::sweep,
                        rig.removals(node),
                        Peers.NONE,
                        clock,
                        Duration.ofMillis(1),
                        rig.meters());
        DirectorySlice.ALL.forEach(it -> rounds.sweep(it, SweepShare.ALL, this::pause));
    }

    private void pause(Duration time) {
        if (--pausesUntilTheEnd == 0) {
            throw new CancellationException("the node stops");
        }
    }

    private int contents() {
        int found = rig.store().messages().get(OwnerRig.ACCOUNT, EMAILS).found().size();
        long chunks = EMAILS.stream().filter(this::hasChunk).count();
        assertEquals(found, chunks);
        return found;
    }

    private boolean hasChunk(EmailId email) {
        try {
            return rig.store()
                            .blobs()
                            .getUnencrypted(ContentBlob.of(OwnerRig.ACCOUNT, email), 0)
                            .size()
                    > 0;
        } catch (MailException gone) {
            assertEquals(MailError.NO_SUCH_MESSAGE, gone.error());
            return false;
        }
    }

    private int deletions() {
        int[] count = {0};
        rig.store().accounts().directory().forEachDeletion(_ -> count[0]++);
        return count[0];
    }

    private void assertNothingLeft() {
        assertEquals(0, contents());
        assertEquals(Optional.empty(), rig.log().head(OwnerRig.ACCOUNT));
        assertEquals(List.of(), rig.store().snapshots().list(OwnerRig.ACCOUNT));
        assertEquals(List.of(), rig.store().accounts().credentials().list(OwnerRig.ACCOUNT));
        assertEquals(0, deletions());
    }

    @Test
    void deletesEverythingAfterTheRetention() {
        fill();
        delete();
        clock.advance(Duration.ofDays(14));
        round();
        assertEquals(4, contents());
        assertFalse(rig.store().snapshots().list(OwnerRig.ACCOUNT).isEmpty());

        clock.advance(Duration.ofDays(1));
        round();
        assertNothingLeft();
    }

    @Test
    void resumesAnInterruptedRemoval() {
        fill();
        delete();
        clock.advance(Duration.ofDays(15));
        pausesUntilTheEnd = 1;
        assertThrows(CancellationException.class, this::round);
        assertEquals(1, deletions());

        round();
        assertNothingLeft();
    }

    /** The checkpoint is missing, so the contents of the account must be searched for. */
    @Test
    void removesDamagedAccounts() {
        fill();
        delete();
        var objects = rig.store().snapshots().list(OwnerRig.ACCOUNT);
        rig.store().snapshots().delete(OwnerRig.ACCOUNT, objects);
        clock.advance(Duration.ofDays(15));

        round();
        assertNothingLeft();
    }

    /** A short log cannot have reserved high ids, so the removal does not read a million. */
    @ParameterizedTest
    @CsvSource({"0, 30000, true", "0, 1000000, false", "256, 1000000, true"})
    void searchesADamagedAccountAsFarAsItsLogCanHaveReserved(int entries, long id, boolean isRead) {
        fill();
        AccountOwners node = rig.node();
        for (int i = 0; i < entries; i++) {
            rig.create(node.owner(OwnerRig.ACCOUNT), "m" + i);
        }
        node.close();
        var far = new EmailId(id);
        MessageStore metas = rig.store().messages();
        metas.put(
                OwnerRig.ACCOUNT,
                far,
                SlimMetasContract.meta(ContentBlob.of(OwnerRig.ACCOUNT, far), "\r\nfar"));
        delete();
        rig.store()
                .snapshots()
                .delete(OwnerRig.ACCOUNT, rig.store().snapshots().list(OwnerRig.ACCOUNT));
        clock.advance(Duration.ofDays(15));

        round();
        assertNothingLeft();
        assertEquals(isRead, metas.get(OwnerRig.ACCOUNT, List.of(far)).found().isEmpty());
    }

    /** An account must not be restored while its mail is being removed. */
    @Test
    void refusesToRestoreAccountsThatMayBeRemovedSoon() {
        fill();
        delete();
        clock.advance(Duration.ofDays(14).plusSeconds(1));
        try (var passwords =
                new Passwords(
                        clock,
                        new Random(6),
                        DataSize.ofKibibytes(8),
                        1,
                        Passwords.REMEMBERED,
                        rig.meters())) {
            var accounts =
                    new Accounts(
                            rig.store().accounts(),
                            rig.mail(rig.node()),
                            passwords,
                            clock,
                            new Random(7));
            var refusal =
                    assertThrows(
                            MailException.class,
                            () -> accounts.deletion().undelete(LOGIN, UnaryOperator.identity()));
            assertEquals(MailError.NO_SUCH_ACCOUNT, refusal.error());
        }
        assertTrue(rig.log().head(OwnerRig.ACCOUNT).orElseThrow().isClosed());
    }

    /** The restoring node died before it deleted the record of the deletion. */
    @Test
    void doesNotRemoveRestoredAccounts() {
        fill();
        delete();
        rig.node().statuses().open(OwnerRig.ACCOUNT);
        clock.advance(Duration.ofDays(15));
        round();
        assertEquals(4, contents(), "an open log is kept, also without a name");
        var renamed =
                new DirectoryEntry(new LoginName("king"), OwnerRig.ACCOUNT, PasswordHash.NONE);
        assertTrue(rig.store().accounts().directory().add(renamed));

        round();

        assertEquals(1, rig.store().accounts().credentials().list(OwnerRig.ACCOUNT).size());
        assertEquals(0, deletions());
        assertEquals(3, rig.owner().current().mailbox(A).orElseThrow().messages().count());
    }

    /** Two calls may add the same name at the same time, such as one that is twice in a file. */
    @Test
    void removesNewAccountsWhoseNameIsTaken() {
        AccountOwners node = rig.node();
        var first = new DirectoryEntry(LOGIN, OwnerRig.ACCOUNT, new PasswordHash("$x$"));
        Set<AccountId> made = ConcurrentHashMap.newKeySet();
        node.listeners()
                .onEveryChange((account, _) -> {
                    made.add(account);
                    rig.store().accounts().directory().add(first);
                });
        try (var passwords =
                new Passwords(
                        clock,
                        new Random(6),
                        DataSize.ofKibibytes(8),
                        1,
                        Passwords.REMEMBERED,
                        rig.meters())) {
            var accounts =
                    new Accounts(
                            rig.store().accounts(),
                            rig.mail(node),
                            passwords,
                            clock,
                            new Random(7));
            var hash = new NewAccount.Credential.Hash(HASH);
            var refusal =
                    assertThrows(
                            MailException.class,
                            () -> accounts.add(new NewAccount(LOGIN, Set.of(), hash, Map.of())));
            assertEquals(MailError.ALREADY_EXISTS, refusal.error());
        }
        assertEquals(1, made.size());
        made.forEach(it -> assertEquals(Optional.empty(), rig.log().head(it)));
        assertEquals(Optional.of(first), rig.store().accounts().directory().find(LOGIN));
    }

    @Test
    void onlyHidesAnAccountUnderLegalHold() {
        fill();
        int before = contents();
        rig.hold();
        new AccountDeletion(
                        rig.store().accounts(),
                        rig.mail(rig.node()),
                        (_, _) -> {},
                        rig.intents(),
                        clock)
                .deleteNow(LOGIN);
        clock.advance(Duration.ofDays(400));
        round();
        round();

        assertEquals(before, contents());
        assertEquals(List.of(), rig.store().accounts().credentials().list(OwnerRig.ACCOUNT));
        assertTrue(
                rig.store()
                        .accounts()
                        .directory()
                        .findDeletion(OwnerRig.ACCOUNT)
                        .orElseThrow()
                        .isErased());
        rig.release();
        round();
        assertNothingLeft();
    }

    @Test
    void aLegalHoldStopsARemovalThatIsUnderWay() {
        fill();
        AccountOwner owner = rig.owner();
        for (int i = 0; i < 2 * RetentionLimits.SWEPT_AT_ONCE; i++) {
            var _ = owner.newEmailIds(1);
        }
        int before = contents();
        delete();

        var refusal =
                assertThrows(
                        MailException.class,
                        () -> rig.node().retention().remove(OwnerRig.ACCOUNT, rig::hold));
        assertEquals(MailError.CANNOT, refusal.error());
        assertEquals(before, contents());
    }

    @Test
    void removesNothingWhileHoldsCannotBeRead() {
        fill();
        int before = contents();
        delete();
        rig.failHolds(MailError.UNAVAILABLE);
        clock.advance(Duration.ofDays(400));
        round();
        assertEquals(before, contents());
        assertEquals(1, deletions());
    }

    @Test
    void anotherNodeContinuesAtTheStoredPosition() {
        interruptALargeRemoval();

        int batches = batchesOfTheRest();
        assertEquals(LARGE - 2 * RetentionLimits.BATCHES_PER_POSITION, batches);
        assertNothingLeft();
    }

    @Test
    void aRestoredStoreDoesNotTrustThePosition() {
        interruptALargeRemoval();

        rig.intents().forgetPositions();

        assertEquals(LARGE, batchesOfTheRest());
        assertNothingLeft();
    }

    /** Stops after 22 batches. */
    private void interruptALargeRemoval() {
        fill();
        AccountOwner owner = rig.owner();
        for (int i = 0; i < 25; i++) {
            var _ = owner.newEmailIds(RetentionLimits.SWEPT_AT_ONCE);
        }
        delete();
        clock.advance(Duration.ofDays(15));
        pausesUntilTheEnd = 22;
        assertThrows(CancellationException.class, this::round);
    }

    private int batchesOfTheRest() {
        var batches = new AtomicInteger();
        AccountRemoval removal = rig.removals(rig.node());
        var deletion =
                rig.store().accounts().directory().findDeletion(OwnerRig.ACCOUNT).orElseThrow();
        Intents intents = rig.intents();
        intents.finishBy(
                Intent.Kind.ERASURE,
                it ->
                        removal.removeClaimed(
                                deletion,
                                AccountDeletion.Progress.of(it),
                                batches::incrementAndGet));
        DirectorySlice.ALL.forEach(intents::finishAbandoned);
        return batches.get();
    }
}
