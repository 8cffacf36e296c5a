package io.culver.mailbox.owner;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.intent.Intents;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.ingest.FileChunks;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.IndexFiles;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.mailbox.upkeep.AccountLogLifecycle;
import io.culver.mailbox.upkeep.AccountRemoval;
import io.culver.model.AccountId;
import io.culver.model.AppendResult;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.model.ThreadId;
import io.culver.runtime.memory.Heap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One account in a memory store, with any number of nodes that own it. */
public final class OwnerRig {
    public static final AccountId ACCOUNT = new AccountId(new UUID(1, 1));
    public static final DataSize HEAP = DataSize.ofMebibytes(64);

    private final Store store = MemoryStore.open();
    private MessageStore metas = store.messages();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Random random;
    private LogBounds bounds = LogBounds.STANDARD;
    private Clock clock = Clock.systemUTC();
    private DataSize processHeap = Heap.ofThisProcess().size();
    private Duration retention = Duration.ofDays(14);
    private DeletionGuard guard = DeletionGuard.of(store);
    private AccountLog log = store.accountLog();
    private SnapshotStore snapshots = store.snapshots();

    public OwnerRig(long seed) {
        random = new Random(seed);
        log.create(ACCOUNT, Head.EMPTY);
    }

    public OwnerRig retaining(Duration time) {
        retention = time;
        return this;
    }

    public OwnerRig bounded(LogBounds other) {
        bounds = other;
        return this;
    }

    public OwnerRig inProcessWith(DataSize heap) {
        processHeap = heap;
        return this;
    }

    public OwnerRig with(Clock other) {
        clock = other;
        return this;
    }

    public OwnerRig withLog(UnaryOperator<AccountLog> around) {
        log = around.apply(log);
        return this;
    }

    public OwnerRig withSnapshots(UnaryOperator<SnapshotStore> around) {
        snapshots = around.apply(snapshots);
        return this;
    }

    OwnerRig deletingFrom(MessageStore other) {
        metas = other;
        return this;
    }

    public SimpleMeterRegistry meters() {
        return meters;
    }

    public Random random() {
        return random;
    }

    public Store store() {
        return store;
    }

    public AccountLog log() {
        return log;
    }

    /** Starts another node. */
    public AccountOwners node() {
        return node(HEAP);
    }

    public RetainedPast retained() {
        return installed().retained();
    }

    /** The objects that the installed checkpoint names. */
    public Set<ObjectId> namedObjects() {
        return installed().named();
    }

    private InstalledCheckpoint installed() {
        return checkpoints()
                .readInstalled(log.head(ACCOUNT).flatMap(Head::checkpoint).orElseThrow());
    }

    CheckpointReader checkpoints() {
        return new CheckpointReader(ACCOUNT, environment(meters));
    }

    public AccountOwners node(DataSize heap) {
        return new AccountOwners(environment(meters), heap);
    }

    /** Starts a node that the gauges of {@link #meters} do not keep on the heap. */
    public AccountOwners unmeteredNode(DataSize heap) {
        return new AccountOwners(environment(new SimpleMeterRegistry()), heap);
    }

    private OwnerEnvironment environment(SimpleMeterRegistry registry) {
        var metrics = new OwnerMetrics(registry, TracerProvider.noop().get("test"));
        return new OwnerEnvironment(
                log,
                snapshots,
                store.retentions(),
                guard,
                new DeleteContents(metas, store.blobs()),
                clock,
                random,
                _ -> LockSupport.parkNanos(20_000),
                Thread::startVirtualThread,
                metrics,
                retention,
                bounds,
                _ -> QuotaLimits.NONE,
                new LargestAccount(processHeap, metrics),
                LogReceiver.NONE,
                Gaps.NONE);
    }

    public AccountRemoval removals(AccountOwners node) {
        var files = new IndexFiles(new FileChunks(store.blobs(), Runnable::run), Optional.empty());
        var copies = new IndexCopies(store.indexManifests(), files, _ -> {}, clock, random);
        var deletion =
                new AccountDeletion(store.accounts(), mail(node), (_, _) -> {}, intents(), clock);
        return new AccountRemoval(
                store.retentions(),
                store.uidls(),
                store.expiries(),
                store.positions().shared(),
                deletion,
                node,
                copies);
    }

    public AccountLogLifecycle mail(AccountOwners node) {
        return new AccountLogLifecycle(store.accountLog(), node, _ -> {}, Runnable::run);
    }

    /** The account's owner on a new node. */
    public AccountOwner owner() {
        return node().owner(ACCOUNT);
    }

    public OpId newOp() {
        return new OpId(new UUID(random.nextLong(), random.nextLong()));
    }

    @CanIgnoreReturnValue
    public Answer create(AccountOwner owner, String name) {
        return owner.execute(
                newOp(), new Request.CreateMailbox(new MailboxName(name), Optional.empty()));
    }

    @CanIgnoreReturnValue
    public AppendResult append(AccountOwner owner, String mailbox, int count) {
        List<NewMessage> messages =
                Stream.generate(() -> owner.newEmailIds(1))
                        .limit(count)
                        .map(OwnerRig::message)
                        .toList();
        return ((Answer.Appended)
                        owner.execute(
                                newOp(),
                                new Request.AppendMessages(new MailboxName(mailbox), messages)))
                .result();
    }

    /** The last entry of the log. */
    public EntryId lastEntry() {
        Head head = log.head(ACCOUNT).orElseThrow();
        return new EntryId(head.seq(), head.hash().orElseThrow());
    }

    public static NewMessage message(EmailId email) {
        return new NewMessage(
                email,
                new DataSize(1000),
                Flags.NONE,
                InternalDate.of(
                        Instant.ofEpochSecond(1_700_000_000 + email.value() % 1_000_000_000)),
                Optional.empty(),
                ThreadId.alone(email));
    }

    /** Places a legal hold, in a row that is no valid record. */
    public void hold() {
        store.accounts().registry().add(holdRow());
    }

    public void release() {
        store.accounts().registry().delete(holdRow());
    }

    private static Registry.Row holdRow() {
        return new Registry.Row(
                CoreSections.HOLD.of(ACCOUNT).text(), ACCOUNT.toString(), Octets.EMPTY);
    }

    /** Makes each read of a hold fail. */
    void failHolds(MailError error) {
        InvocationHandler failing =
                (_, _, _) -> {
                    throw new MailException(error, "the registry fails");
                };
        guard =
                new DeletionGuard(
                        (Registry)
                                Proxy.newProxyInstance(
                                        Registry.class.getClassLoader(),
                                        new Class<?>[] {Registry.class},
                                        failing));
    }

    public Intents intents() {
        return new Intents(store.accounts().registry(), clock, new SecureRandom());
    }
}
