package io.culver.node.feature.spam;

import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.owner.LogBounds;
import io.culver.mailbox.owner.OwnerEnvironment;
import io.culver.mailbox.owner.OwnerMetrics;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.AccountLogLifecycle;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.model.SpecialUse;
import io.culver.node.admin.expiry.ExpiryPeriods;
import io.culver.node.admin.expiry.MailExpiry;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/** An account with the usual mailboxes, a filter, and any number of nodes. */
public final class JunkRig implements AutoCloseable {
    public final AccountId account = new AccountId(UUID.randomUUID());
    public final ManualClock clock = new ManualClock();
    public final RecordingFilter filter = new RecordingFilter();
    public final Store store;

    private final Random random = new Random(account.value().getMostSignificantBits());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Node> nodes = new ArrayList<>();

    public JunkRig(Store store) {
        this.store = store;
        new AccountLogLifecycle(store.accountLog(), unstartedNode().owners, _ -> {}, threads)
                .create(account, Map.of());
    }

    /** A node that sends nothing, like one that is killed after each commit. */
    public Node unstartedNode() {
        return new Node(store, store.positions(), filter, Peers.NONE);
    }

    public Node node() {
        return unstartedNode().start();
    }

    public Node node(SpamFilter taught, Peers peers) {
        return new Node(store, store.positions(), taught, peers).start();
    }

    public boolean hasNoPosition() {
        return store.positions().find(LogPositions.Receiver.SPAM_FILTER, account).isEmpty();
    }

    @Override
    public void close() {
        nodes.forEach(Node::stop);
    }

    /** A mailbox node. It keeps a short log, and lists positions when the test says so. */
    public final class Node {
        public final SimpleMeterRegistry meters = new SimpleMeterRegistry();
        public final AccountOwners owners;
        final SpamLearning learning;

        private final Semaphore listings = new Semaphore(0);
        private volatile boolean isStopped;
        private boolean isStarted;
        private final Peers peers;

        Node(Store seen, LogPositions positions, SpamFilter taught, Peers peers) {
            this.peers = peers;
            var contents = new ReadContents(seen, threads, new DamagedContents(meters));
            learning = new SpamLearning(taught, positions, contents, peers, clock, random, meters);
            var environment =
                    new OwnerEnvironment(
                            seen.accountLog(),
                            seen.snapshots(),
                            seen.retentions(),
                            DeletionGuard.of(seen),
                            new DeleteContents(seen.messages(), seen.blobs()),
                            clock,
                            random,
                            _ -> LockSupport.parkNanos(20_000),
                            threads,
                            new OwnerMetrics(meters, TracerProvider.noop().get("test")),
                            Duration.ofDays(14),
                            new LogBounds(32, 8, 8),
                            QuotaLimits.NONE);
            owners =
                    new AccountOwners(
                            environment.serving(
                                    _ -> QuotaLimits.NONE, learning, environment.gaps()),
                            DataSize.ofMebibytes(16));
            nodes.add(this);
        }

        Node start() {
            isStarted = true;
            learning.start(
                    owners,
                    store.messages(),
                    new StoreCopy(MemoryAccountStore.open().registry(), Clock.systemUTC()),
                    threads,
                    Runnable::run,
                    new Rounds(Runnable::run, peers, this::pause, meters),
                    this::pause);
            return this;
        }

        private void pause(Duration time) {
            if (time.equals(ReceiverLimits.LISTING_SOON)) {
                listings.acquireUninterruptibly();
            } else if (time.isPositive()) {
                LockSupport.parkNanos(1_000_000);
            }
            if (isStopped) {
                throw new CancellationException();
            }
        }

        /** Lets this much time pass for the listing of positions. */
        void listAfter(Duration time) {
            listings.release((int) time.dividedBy(ReceiverLimits.LISTING_SOON));
        }

        void stop() {
            isStopped = true;
            listings.release();
            if (isStarted) {
                learning.close();
            }
        }

        public MailExpiry expiry(ExpiryPeriods standard) {
            return new MailExpiry(owners, store.expiries(), standard, clock, random, meters);
        }

        /**
         * Appends a message for each subject. What follows a line end in it is part of the header.
         */
        public void append(String mailbox, String... subjects) {
            var notices = new NewMailNotices((_, _) -> {}, Runnable::run);
            Upload upload =
                    new AppendMessages(owners, store, notices, clock, random, threads, false)
                            .begin(account, Attempt.first(newOp()), new MailboxName(mailbox));
            for (String subject : subjects) {
                byte[] message =
                        ("Subject: " + subject + "\r\n\r\nText\r\n")
                                .getBytes(StandardCharsets.ISO_8859_1);
                upload.start(
                        new DataSize(message.length),
                        Flags.NONE,
                        Optional.of(InternalDate.of(Instant.EPOCH)));
                upload.write(ByteBuffer.wrap(message));
            }
            upload.commit();
        }

        public MailboxState mailbox(String name) {
            return owners.owner(account).current().requireMailbox(new MailboxName(name));
        }

        public void create(String name) {
            execute(new Request.CreateMailbox(new MailboxName(name), Optional.empty()));
        }

        public void setUse(String name, SpecialUse use) {
            Octets value = Octets.wrap(use.attribute().getBytes(StandardCharsets.US_ASCII));
            execute(
                    new Request.SetMetadata(
                            Optional.of(new MailboxName(name)),
                            Map.of(AnnotationName.SPECIAL_USE, Optional.of(value))));
        }

        /** Moves all messages. */
        public void move(String from, String to) {
            MailboxState source = mailbox(from);
            execute(
                    new Request.MoveMessages(
                            source.id(), source.messages().uids(), new MailboxName(to)));
        }

        public void copy(String from, String to) {
            MailboxState source = mailbox(from);
            execute(
                    new Request.CopyMessages(
                            source.id(), source.messages().uids(), new MailboxName(to)));
        }

        void expunge(String name) {
            MailboxState all = mailbox(name);
            var deleted = new FlagChange.Add(Flags.of(Flag.DELETED));
            execute(new Request.StoreFlags(all.id(), all.messages().uids(), deleted));
            execute(new Request.Expunge(all.id(), all.messages().uids()));
        }

        public void execute(Request request) {
            owners.owner(account).execute(newOp(), request);
        }

        private OpId newOp() {
            return new OpId(UUID.randomUUID());
        }

        /** The sum of the counters with this name and these tags. */
        public double count(String name, String... tags) {
            return meters.find(name).tags(tags).counters().stream()
                    .mapToDouble(it -> it.count())
                    .sum();
        }
    }
}
