package io.culver.node.feature.backup;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.LogBounds;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The writes of one account to its log and its objects, in order, as replicas would get them. */
final class RecordedAccount {
    sealed interface Write {}

    record Append(Head before, Commit commit) implements Write {}

    record Install(Checkpoint checkpoint, ModSeq floor) implements Write {}

    record Put(ObjectId id, Octets octets) implements Write {}

    record Delete(List<ObjectId> ids) implements Write {}

    record Timed(Instant time, Write write) {}

    final ManualClock clock = new ManualClock();
    final OwnerRig rig;
    final List<Timed> writes = new CopyOnWriteArrayList<>();

    /**
     * @param delay as {@link SnapshotStore#deletionDelay}
     */
    RecordedAccount(long seed, Duration delay) {
        rig =
                new OwnerRig(seed)
                        .with(clock)
                        .retaining(Duration.ofDays(2))
                        .bounded(new LogBounds(2, 2, 3))
                        .withLog(Log::new)
                        .withSnapshots(it -> new StoredObjects(it, delay));
        try (AccountOwners node = rig.node()) {
            rig.create(node.owner(OwnerRig.ACCOUNT), "a");
        }
    }

    /** A few changes by a new node, which usually writes a checkpoint. */
    void work(int appends) {
        try (AccountOwners node = rig.node()) {
            for (int i = 0; i < appends; i++) {
                rig.append(node.owner(OwnerRig.ACCOUNT), "a", 1);
            }
        }
    }

    private void note(Write write) {
        writes.add(new Timed(clock.instant(), write));
    }

    private final class Log extends ForwardingLog {
        Log(AccountLog log) {
            super(log);
        }

        @Override
        public synchronized AppendOutcome append(AccountId account, Head expected, Commit commit) {
            AppendOutcome outcome = super.append(account, expected, commit);
            if (outcome instanceof AppendOutcome.Appended) {
                note(new Append(expected, commit));
            }
            return outcome;
        }

        @Override
        public synchronized boolean install(
                AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
            boolean isInstalled = super.install(account, previous, next, floor);
            if (isInstalled) {
                note(new Install(next, floor));
            }
            return isInstalled;
        }
    }

    private final class StoredObjects implements SnapshotStore {
        private final SnapshotStore store;
        private final Duration delay;

        StoredObjects(SnapshotStore store, Duration delay) {
            this.store = store;
            this.delay = delay;
        }

        @Override
        public void put(AccountId account, ObjectId id, Octets object) {
            store.put(account, id, object);
            note(new Put(id, object));
        }

        @Override
        public Octets get(AccountId account, ObjectId id) {
            return store.get(account, id);
        }

        @Override
        public List<ObjectId> list(AccountId account) {
            return store.list(account);
        }

        @Override
        public void delete(AccountId account, Collection<ObjectId> ids) {
            store.delete(account, ids);
            note(new Delete(List.copyOf(ids)));
        }

        @Override
        public Duration deletionDelay() {
            return delay;
        }

        @Override
        public void requireRoomForCopies() {}
    }
}
