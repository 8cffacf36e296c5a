package io.culver.node.feature.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.owner.LogBounds;
import io.culver.mailbox.owner.OwnerEnvironment;
import io.culver.mailbox.owner.OwnerMetrics;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.upkeep.VerifyAccount;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.storage.UnusableStoreException;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import io.culver.storage.cassandra.SharedCassandra;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Repairs what snapshots of different moments leave in Cassandra's tables. */
class RestoredStoreIT {
    private static final CassandraConfig config = SharedCassandra.config("restored_store");
    private static final UUID BACKUP = UUID.randomUUID();
    private static final MailboxName INBOX = MailboxName.INBOX;
    private static final DeletionsMeanwhile NO_DELETIONS =
            new DeletionsMeanwhile(Set.of(), List.of());

    @SuppressWarnings("NullAway.Init") // open comes first
    private static CassandraStore.Restoring target;

    private static CqlSession session;

    private final Store store = target.store();
    private final AccountDirectory directory = store.accounts().directory();
    private final AccountId account = new AccountId(UUID.randomUUID());
    private final DirectoryEntry entry =
            new DirectoryEntry(
                    new LoginName(account + "@example.org"), account, new PasswordHash("$x$"));
    private final Map<LoginName, String> outcomes = new HashMap<>();

    @BeforeAll
    static void open() {
        target = CassandraStore.openToRestore(config, EncryptionConfig.NONE, BACKUP);
        session = SharedCassandra.connect(config);
    }

    @AfterAll
    static void close() {
        session.close();
        target.store().close();
    }

    @BeforeEach
    void addAccount() {
        store.accountLog().create(account, Head.EMPTY);
        try (AccountOwners node = node()) {
            node.owner(account)
                    .execute(
                            new OpId(UUID.randomUUID()),
                            new Request.CreateMailbox(INBOX, Optional.empty()));
        }
        assertTrue(directory.add(entry));
    }

    private AccountOwners node() {
        return new AccountOwners(
                new OwnerEnvironment(
                        store.accountLog(),
                        store.snapshots(),
                        store.retentions(),
                        DeletionGuard.of(store),
                        new DeleteContents(store.messages(), store.blobs()),
                        Clock.systemUTC(),
                        new Random(),
                        _ -> {},
                        Thread::startVirtualThread,
                        new OwnerMetrics(
                                new SimpleMeterRegistry(), OpenTelemetry.noop().getTracer("test")),
                        Duration.ofDays(14),
                        new LogBounds(1, 2, 0),
                        QuotaLimits.NONE),
                DataSize.ofMebibytes(16));
    }

    /** Appends by a new node, which writes a checkpoint and trims the log. */
    private void append(int size) {
        try (AccountOwners node = node()) {
            var appends =
                    new AppendMessages(
                            node,
                            store,
                            new NewMailNotices((_, _) -> {}, Runnable::run),
                            Clock.systemUTC(),
                            new Random(),
                            Runnable::run,
                            false);
            var upload = appends.begin(account, Attempt.first(new OpId(UUID.randomUUID())), INBOX);
            upload.start(new DataSize(size), Flags.NONE, Optional.empty());
            upload.write(ByteBuffer.wrap("x".repeat(size).getBytes(StandardCharsets.US_ASCII)));
            upload.commit();
        }
    }

    private Head head() {
        return store.accountLog().head(account).orElseThrow();
    }

    /** The last entry before the life that the restore has begun. */
    private ModSeq keptUpTo() {
        return node().owner(account).current().lives().later().getLast().follows();
    }

    private void repair(Instant begun, DeletionsMeanwhile deletions) {
        new RestoredStore(
                        store,
                        store.accounts(),
                        target.rows(),
                        begun,
                        Runnable::run,
                        Clock.systemUTC(),
                        new Random())
                .repairAll(
                        deletions,
                        () -> {},
                        new RestoredStore.Listener() {
                            @Override
                            public void restored(LoginName login, boolean isCut) {
                                outcomes.put(login, isCut ? "cut" : "whole");
                            }

                            @Override
                            public void damaged(LoginName login, String cause) {
                                outcomes.put(login, cause);
                            }
                        });
    }

    private List<Deletion> deletions() {
        List<Deletion> found = new ArrayList<>();
        directory.forEachDeletion(found::add);
        return found.stream().filter(it -> it.entry().account().equals(account)).toList();
    }

    /**
     * Otherwise the large message that gets the email id of the small one would have its octets.
     */
    @Test
    void aCutLogHasItsEarlierCheckpointAndNoLaterContents() {
        append(10);
        Head before = head();
        append(20);
        append(300_000);
        List<EmailId> contents = target.rows().contents(account, new EmailId(1), 1_000);
        Head newest = head();
        assertTrue(newest.floor().isAfter(before.seq()));
        // The replica that has the newest checkpoint has missed the commits before it.
        target.rows()
                .putHead(account, newest.seq(), before.with(newest.checkpoint(), newest.floor()));

        repair(Instant.now(), NO_DELETIONS);
        assertEquals("cut", outcomes.get(entry.login()));
        assertEquals(before.seq(), keptUpTo());
        assertEquals(List.of(), node().verify(account).differences());
        assertEquals(3, contents.size());
        assertEquals(
                List.of(new EmailId(1)), target.rows().contents(account, new EmailId(1), 1_000));
        append(30_000);
        assertEquals(List.of(), node().verify(account).differences());
        repair(Instant.now(), NO_DELETIONS);
        assertEquals("whole", outcomes.get(entry.login()));
    }

    @Test
    void anErasedAccountUnderHoldKeepsAllContents() {
        append(10);
        Head before = head();
        append(20);
        Head newest = head();
        target.rows()
                .putHead(account, newest.seq(), before.with(newest.checkpoint(), newest.floor()));
        AccountLog.close(store.accountLog(), account);
        assertTrue(directory.delete(entry.login(), Instant.EPOCH));
        var matter = new Matter("0123456789abcdef", new MatterName("order-17"), Instant.now());
        new HoldStore(store.accounts().registry(), store.marks(), Clock.systemUTC())
                .accept(account, List.of(Hold.of(matter, entry.login(), Instant.now())));

        repair(Instant.now(), NO_DELETIONS);

        assertEquals(2, target.rows().contents(account, new EmailId(1), 1_000).size());
        assertEquals(1, node().wholeState(account).readAny().state().messageCount());
        assertTrue(head().isClosed() && deletions().getFirst().isErased());
    }

    @Test
    void aGapIsCutOnlyIfItIsYoungerThanTheBackup() {
        append(10);
        Head newest = head();
        target.rows().deleteEntry(account, newest.seq());
        repair(Instant.now().plus(Duration.ofMinutes(2)), NO_DELETIONS);
        assertEquals(
                "The log lacks entry %s, which is older than the backup"
                        .formatted(newest.seq().value()),
                outcomes.get(entry.login()));
        assertEquals(newest, head());
        repair(Instant.now().minus(Duration.ofHours(1)), NO_DELETIONS);
        assertEquals(newest.seq(), keptUpTo().next());
        assertEquals(List.of(), node().verify(account).differences());
    }

    /**
     * Before each call of the late node in turn, another one renews the account, which then takes
     * mail.
     */
    @Test
    void aNodeThatIsLateWithARenewalHarmsNoNewMail() {
        var marks = new RestoreMarks(store.accounts().registry());
        var calls = new AtomicInteger();
        for (int late = 0; late <= calls.get(); late++) {
            append(10);
            long kept = node().owner(account).current().messageCount();
            int lives = node().owner(account).current().lives().later().size();
            append(20);
            // The last commit has the message, and then the reservation of the next id.
            target.rows().deleteEntry(account, new ModSeq(head().seq().value() - 1));
            target.rows().deleteEntry(account, head().seq());
            marks.end();
            RestoreMarks.Restore restore = marks.begin(Instant.now(), new Random());
            int overtaken = late;
            calls.set(0);
            Runnable before =
                    () -> {
                        if (calls.getAndIncrement() == overtaken) {
                            var _ = renewing(store, target.rows(), restore).head(account);
                            append(30);
                        }
                    };

            var _ =
                    renewing(
                                    store.withLog(
                                            calling(AccountLog.class, store.accountLog(), before)),
                                    calling(LoadedRows.class, target.rows(), before),
                                    restore)
                            .head(account);

            AccountState state = node().owner(account).current();
            assertEquals(kept + (overtaken < calls.get() ? 1 : 0), state.messageCount());
            assertEquals(lives + 1, state.lives().later().size());
            assertEquals(Optional.empty(), marks.find(account, restore).orElseThrow().damage());
            new VerifyAccount(node(), store, new DamagedContents(new SimpleMeterRegistry()))
                    .verify(
                            account,
                            true,
                            new VerifyAccount.Listener() {
                                @Override
                                public void progress(long entries, long messages) {}

                                @Override
                                public void difference(String what) {
                                    throw new AssertionError(
                                            "overtaken at call " + overtaken + ": " + what);
                                }
                            });
        }
        marks.end();
    }

    private static AccountLog renewing(Store store, LoadedRows rows, RestoreMarks.Restore restore) {
        AccountOwners owners =
                Renewals.owners(store, Runnable::run, Clock.systemUTC(), new Random());
        return new Renewals(
                        store,
                        new RestoreMarks(store.accounts().registry()),
                        restore,
                        Optional.of(rows),
                        owners,
                        1)
                .guarded()
                .accountLog();
    }

    private static <T> T calling(Class<T> port, T target, Runnable before) {
        return port.cast(
                Proxy.newProxyInstance(
                        port.getClassLoader(),
                        new Class<?>[] {port},
                        (_, method, arguments) -> {
                            before.run();
                            try {
                                return method.invoke(target, arguments);
                            } catch (InvocationTargetException e) {
                                throw Objects.requireNonNull(e.getCause());
                            }
                        }));
    }

    @Test
    void aNameWithoutItsClaimIsFoundAgain() {
        DirectoryEntry renamed = entry.with(new LoginName("new-" + entry.login()), Set.of());
        assertEquals(AccountDirectory.Outcome.DONE, directory.replace(entry, renamed));
        session.execute(
                "DELETE FROM account_name WHERE name = ? IF EXISTS", renamed.login().value());
        assertEquals(Optional.empty(), directory.find(renamed.login()));
        repair(Instant.now(), NO_DELETIONS);
        assertEquals(Optional.of(renamed), directory.find(renamed.login()));
    }

    @Test
    void aDeletionDuringTheBackupIsCompleted() {
        var deletion = new Deletion(entry, Instant.EPOCH);
        target.rows().record(deletion);
        repair(Instant.now(), DeletionsMeanwhile.between(List.of(), List.of(deletion)));
        assertEquals(Optional.empty(), directory.find(entry.login()));
        assertTrue(head().isClosed());
        assertEquals(List.of(deletion), deletions());
    }

    /** With the record, its passwords would be deleted when the retention ends. */
    @Test
    void aDeletionThatWasTakenBackLeavesNoRecord() {
        target.rows().record(new Deletion(entry, Instant.EPOCH));
        repair(Instant.now(), NO_DELETIONS);
        assertEquals(Optional.of(entry), directory.find(entry.login()));
        assertEquals(List.of(), deletions());
    }

    @Test
    void anAccountThatWasUndeletedDuringTheBackupCanBeUndeletedAgain() {
        assertTrue(directory.delete(entry.login(), Instant.EPOCH));
        List<Deletion> before = deletions();
        directory.forgetDeletion(account);
        repair(Instant.now(), DeletionsMeanwhile.between(before, List.of()));
        assertEquals(before, deletions());
        assertTrue(head().isClosed());
    }

    @Test
    void noServiceUsesTheKeyspaceBeforeTheEnd() {
        CassandraConfig other = SharedCassandra.config("restored_at_last");
        CassandraStore.openToRestore(other, EncryptionConfig.NONE, BACKUP).store().close();
        var refusal = assertThrows(UnusableStoreException.class, () -> SharedCassandra.open(other));
        assertTrue(
                String.valueOf(refusal.getMessage()).contains("is being restored"),
                refusal::getMessage);
        assertThrows(
                UnusableStoreException.class,
                () ->
                        CassandraStore.openToRestore(
                                other, EncryptionConfig.NONE, UUID.randomUUID()));
        try (var survey = new ClusterSurvey(other)) {
            assertEquals(Optional.of(BACKUP), survey.restoring());
            survey.finishRestore(BACKUP);
        }
        SharedCassandra.open(other).close();
    }
}
