package io.culver.node.admin.account;

import static io.culver.node.admin.account.TestNode.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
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
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.node.admin.cluster.CatchUp;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.testkit.ManualClock;
import io.culver.testkit.WrongClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with a machine's clock, a retention of 14 days, and 20 days for Trash. */
class WrongClockTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final LoginName ADA = new LoginName("ada");
    private static final LoginName BOB = new LoginName("bob");
    private static final MailboxName TRASH = new MailboxName("Trash");
    private static final MailboxName DRAFTS = new MailboxName("Drafts");

    private final ManualClock truth = new ManualClock();
    private final WrongClock clock = new WrongClock(truth);
    private final Store store = MemoryStore.open();
    @TempDir Path data;
    private TestNode node;
    private AccountId ada;
    private AccountId bob;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(data, store, clock.ofNewProcess());
        ada = node.accounts().names().entry(node.add("ada")).account();
        bob = node.accounts().names().entry(node.add("bob")).account();
        store.expiries()
                .put(bob, new ExpirySetting(Optional.of(new ExpiryPeriod(20)), Optional.empty()));
        node.core().heartbeat().renew();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void restartAfter(Duration outage, Duration error) throws IOException {
        node.close();
        truth.advance(outage);
        clock.setAhead(error);
        node = new TestNode(data, store, clock.ofNewProcess());
        sweep(node);
    }

    private void runDays(int days) {
        for (int i = 0; i < days; i++) {
            truth.advance(Duration.ofDays(1));
            sweep(node);
        }
    }

    private static void sweep(TestNode node) {
        MailboxService core = node.core();
        core.heartbeat().renew();
        var rounds =
                new SweepRounds(
                        core.accounts().store().directory(),
                        core.hooks()::sweep,
                        core.removal(),
                        Peers.NONE,
                        core.node().clock(),
                        Duration.ZERO,
                        core.node().meters());
        DirectorySlice.ALL.forEach(it -> rounds.sweep(it, Peers.NONE.sweepShare(), _ -> {}));
    }

    private EmailId append(MailboxName mailbox) {
        var notices = new NewMailNotices((_, _) -> {}, Runnable::run);
        Upload upload =
                new AppendMessages(
                                node.core().mail().owners(),
                                store,
                                notices,
                                clock,
                                new Random(1),
                                Runnable::run,
                                false)
                        .begin(bob, Attempt.first(new OpId(UUID.randomUUID())), mailbox);
        upload.start(new DataSize(100), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.allocate(100));
        upload.commit();
        return messages(mailbox).getFirst();
    }

    private List<EmailId> messages(MailboxName mailbox) {
        return node
                .core()
                .mail()
                .owners()
                .owner(bob)
                .current()
                .requireMailbox(mailbox)
                .messages()
                .segments()
                .stream()
                .flatMap(it -> IntStream.range(0, it.count()).mapToObj(it::email))
                .toList();
    }

    /**
     * Deletes Ada's account and a message of Bob, whose id it returns, and puts another in his
     * Trash.
     */
    private EmailId delete() {
        node.run(new DeleteAccount(ADA, false));
        append(TRASH);
        EmailId draft = append(DRAFTS);
        node.core()
                .mail()
                .owners()
                .owner(bob)
                .executeAll(List.of(new Request.DeleteMailbox(DRAFTS)));
        return draft;
    }

    private boolean isStored(EmailId email) {
        try {
            return store.blobs().getUnencrypted(ContentBlob.of(bob, email), 0).size() > 0;
        } catch (MailException gone) {
            assertEquals(MailError.NO_SUCH_MESSAGE, gone.error());
            return false;
        }
    }

    private boolean hasAda() {
        return store.accountLog().head(ada).isPresent();
    }

    private Optional<Duration> behind() {
        return node.run(new ShowCluster()).purgingBehind();
    }

    private void assertAllIsKept(EmailId draft) {
        assertTrue(isStored(draft));
        assertEquals(1, messages(TRASH).size());
        node.run(new UndeleteAccount(ADA));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClockThatIsAheadDestroysNothing(boolean atStart) throws IOException {
        EmailId draft = delete();
        if (atStart) {
            restartAfter(Duration.ZERO, YEAR);
        } else {
            clock.setAhead(YEAR);
        }
        runDays(13);

        assertEquals(Optional.of(YEAR), behind());
        assertFails(MailError.CANNOT, () -> node.run(new CatchUp(truth.instant())));
        assertAllIsKept(draft);

        restartAfter(Duration.ZERO, Duration.ZERO);
        assertEquals(Optional.empty(), behind());
    }

    @Test
    void whatIsDeletedWhileTheClockIsBehindGetsItsWholeTime() throws IOException {
        restartAfter(Duration.ZERO, YEAR.negated());
        EmailId draft = delete();
        clock.setAhead(Duration.ZERO);
        runDays(1);
        assertTrue(node.run(new CatchUp(truth.instant())).purgingBehind().isPresent());
        runDays(12);
        assertAllIsKept(draft);

        runDays(9);
        assertFalse(isStored(draft));
        assertEquals(List.of(), messages(TRASH));
    }

    @Test
    void oneNodeWithAWrongClockDestroysNothing() throws IOException {
        EmailId draft = delete();
        var wrong = new WrongClock(truth);
        wrong.setAhead(YEAR);
        try (var other = new TestNode(data, store, wrong.ofNewProcess())) {
            for (int day = 0; day < 3; day++) {
                runDays(1);
                sweep(other);
            }
        }

        assertEquals(Optional.empty(), behind());
        assertAllIsKept(draft);
    }

    @Test
    void purgingCatchesUpWithAnOutageByItself() throws IOException {
        EmailId draft = delete();
        runDays(10);
        restartAfter(YEAR, Duration.ZERO);
        runDays(3);
        assertTrue(hasAda() && isStored(draft));

        runDays(2);
        assertFalse(hasAda() || isStored(draft));
        runDays(10);
        assertEquals(Optional.empty(), behind());
        assertEquals(List.of(), messages(TRASH));
    }

    @Test
    void theCommandCatchesUpAtOnceButEndsNoPause() throws IOException {
        EmailId draft = delete();
        restartAfter(YEAR, Duration.ZERO);
        node.core().copy().pauseSweeping();

        assertEquals(Optional.empty(), node.run(new CatchUp(truth.instant())).purgingBehind());
        assertFails(MailError.NO_SUCH_ACCOUNT, () -> node.run(new UndeleteAccount(ADA)));
        runDays(6);
        assertTrue(hasAda() && isStored(draft));
        runDays(2);
        assertFalse(hasAda() || isStored(draft));
    }

    @Test
    void aDamagedHeartbeatDoesNotEndTheProtection() {
        EmailId draft = delete();
        clock.setAhead(YEAR);
        Registry registry = store.accounts().registry();
        Registry.Row row = registry.find(CoreSections.STORE.at().text(), "heartbeat").orElseThrow();
        assertTrue(
                registry.replace(
                        row, Octets.wrap("clocks=1;2".getBytes(StandardCharsets.US_ASCII))));
        runDays(2);

        assertAllIsKept(draft);
    }

    @Test
    void aJumpDoesNotShortenThePauseAfterARestore() {
        node.core().copy().pauseSweeping();
        clock.setAhead(YEAR);
        runDays(6);
        assertTrue(node.core().copy().mayLackHolds());
        runDays(2);
        assertFalse(node.core().copy().mayLackHolds());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void anOrderedErasureDoesNotWait(int years) throws IOException {
        node.run(new DeleteAccount(BOB, true));
        restartAfter(Duration.ZERO, YEAR.multipliedBy(years));
        node.run(new DeleteAccount(ADA, true));
        assertFails(MailError.NO_SUCH_ACCOUNT, () -> node.run(new UndeleteAccount(ADA)));
        assertFails(MailError.NO_SUCH_ACCOUNT, () -> node.run(new UndeleteAccount(BOB)));

        truth.advance(Duration.ofHours(1));
        sweep(node);
        assertFalse(hasAda());
        assertEquals(Optional.empty(), store.accountLog().head(bob));
    }
}
