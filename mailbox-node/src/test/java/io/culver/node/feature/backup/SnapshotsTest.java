package io.culver.node.feature.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.feature.backup.RecordedAccount.Timed;
import io.culver.testkit.proof.Proof;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Snapshots of three replicas, taken at different moments of a busy account, make a sound account
 * with all that was acknowledged before. Each write of the log may miss one replica.
 */
class SnapshotsTest {
    private static final int SNAPSHOTS = 1_500;
    private static final int REPLICAS = 3;
    private static final AccountId ACCOUNT = OwnerRig.ACCOUNT;

    private final Random random = new Random(38);
    private final List<String> damage = new ArrayList<>();
    private int cut;
    private int earlierCheckpoints;
    private int lowerFloors;

    @Test
    @Proof
    void areSoundAfterTheCut() {
        restoreMany(BackupLimits.OBJECT_DELAY);
        assertEquals(List.of(), damage);
        String counts = List.of(cut, earlierCheckpoints, lowerFloors).toString();
        assertTrue(
                cut > earlierCheckpoints && earlierCheckpoints > lowerFloors && lowerFloors > 0,
                counts);
    }

    @Test
    @Proof
    void lackObjectsThatAreDeletedWithoutDelay() {
        restoreMany(Duration.ZERO);
        assertNotEquals(List.of(), damage);
    }

    @Test
    void aGapFromBeforeTheBackupIsDamageAndStays() {
        var account = new RecordedAccount(1, BackupLimits.OBJECT_DELAY);
        account.work(2);
        var log = new MergedLog(account.rig.log());
        List<Timed> appends =
                account.writes.stream()
                        .filter(it -> it.write() instanceof RecordedAccount.Append)
                        .toList();
        log.add(appends.getFirst());
        log.add(appends.getLast());
        Head before = log.head();
        repair(new OwnerRig(1), log, account.clock.instant().plus(Duration.ofMinutes(2)));
        assertEquals(List.of("The log lacks entry 2, which is older than the backup"), damage);
        assertEquals(before, log.head());
    }

    @Test
    void objectsStayAnHourAndNoLongerThanThePast() {
        var account = new RecordedAccount(2, BackupLimits.OBJECT_DELAY);
        SnapshotStore objects = account.rig.store().snapshots();
        account.work(3);
        account.work(3);
        List<ObjectId> early = objects.list(ACCOUNT);
        for (int i = 0; i < 5; i++) {
            account.clock.advance(Duration.ofMinutes(11));
            account.work(3);
        }
        assertTrue(objects.list(ACCOUNT).containsAll(early));
        account.clock.advance(Duration.ofMinutes(17));
        account.work(3);
        assertFalse(objects.list(ACCOUNT).containsAll(early));

        account.clock.advance(Duration.ofDays(3));
        List<ObjectId> past =
                account.rig.retained().archives().stream().map(RetainedPast.Archive::id).toList();
        assertTrue(account.rig.node().retention().sweep(ACCOUNT));
        assertTrue(!past.isEmpty() && objects.list(ACCOUNT).containsAll(past));
        assertFalse(account.rig.node().retention().sweep(ACCOUNT));
        account.clock.advance(BackupLimits.OBJECT_DELAY);
        assertTrue(account.rig.node().retention().sweep(ACCOUNT));
        assertTrue(Collections.disjoint(objects.list(ACCOUNT), past));
        assertEquals(account.rig.namedObjects(), Set.copyOf(objects.list(ACCOUNT)));
        account.clock.advance(Duration.ofDays(1));
        assertFalse(account.rig.node().retention().sweep(ACCOUNT));
    }

    private void restoreMany(Duration delay) {
        var account = new RecordedAccount(3, delay);
        int first = account.writes.size();
        for (int i = 1; i <= 80; i++) {
            account.clock.advance(i % 20 == 0 ? Duration.ofHours(47) : Duration.ofMinutes(5));
            account.work(1 + random.nextInt(3));
        }
        List<Timed> writes = List.copyOf(account.writes);
        for (int i = 0; i < SNAPSHOTS; i++) {
            restore(writes, random.nextInt(first, writes.size()));
        }
    }

    /**
     * @param begin the number of writes before the backup
     */
    private void restore(List<Timed> writes, int begin) {
        Instant begun = writes.get(begin).time();
        Instant last = begun.plus(BackupLimits.SNAPSHOT_TIME);
        int end = (int) writes.stream().takeWhile(it -> !it.time().isAfter(last)).count();
        int[] copied = random.ints(REPLICAS, begin, end + 1).sorted().toArray();
        var rig = new OwnerRig(begin);
        var log = new MergedLog(rig.log());
        ModSeq acknowledged = ModSeq.ZERO;
        for (int i = 0; i < copied[REPLICAS - 1]; i++) {
            if (i < copied[REPLICAS - 2] || random.nextInt(3) > 0) {
                log.add(writes.get(i));
            }
            acknowledged = i < begin ? log.head().seq() : acknowledged;
        }
        copyObjects(
                writes.subList(0, random.nextInt(copied[REPLICAS - 1], end + 1)),
                rig.store().snapshots());
        Head found = log.head();
        log.writesLeft = random.nextInt(4);
        try {
            repair(rig, log, begun);
        } catch (MailException interrupted) {
            assertEquals(MailError.UNAVAILABLE, interrupted.error());
            log.writesLeft = Integer.MAX_VALUE;
            repair(rig, log, begun);
        }
        cut += found.equals(log.cut()) ? 0 : 1;
        earlierCheckpoints += found.checkpoint().equals(log.cut().checkpoint()) ? 0 : 1;
        lowerFloors += found.floor().isAfter(log.cut().floor()) ? 1 : 0;
        assertFalse(acknowledged.isAfter(log.cut().seq()));
        damage.addAll(rig.withLog(_ -> log).node().verify(ACCOUNT).differences());
    }

    private static void copyObjects(List<Timed> writes, SnapshotStore objects) {
        for (Timed it : writes) {
            if (it.write() instanceof RecordedAccount.Put(ObjectId id, Octets octets)) {
                objects.put(ACCOUNT, id, octets);
            } else if (it.write() instanceof RecordedAccount.Delete(List<ObjectId> ids)) {
                objects.delete(ACCOUNT, ids);
            }
        }
    }

    private void repair(OwnerRig rig, MergedLog log, Instant begun) {
        Store it = rig.store();
        var _ =
                it.accounts()
                        .directory()
                        .add(new DirectoryEntry(new LoginName("ada"), ACCOUNT, PasswordHash.NONE));
        var loaded =
                new Store(
                        log,
                        it.snapshots(),
                        it.messages(),
                        it.blobs(),
                        it.indexManifests(),
                        it.parcels(),
                        it.retentions(),
                        it.uidls(),
                        it.expiries(),
                        it.positions(),
                        it.marks(),
                        it.accounts(),
                        it.disk(),
                        it.backup(),
                        it.lostChanges(),
                        Optional.empty(),
                        it.layout(),
                        () -> {});
        new RestoredStore(
                        loaded,
                        it.accounts(),
                        log,
                        begun,
                        Runnable::run,
                        Clock.systemUTC(),
                        new Random())
                .repairAll(
                        new DeletionsMeanwhile(Set.of(), List.of()),
                        () -> {},
                        new RestoredStore.Listener() {
                            @Override
                            public void restored(LoginName login, boolean isCut) {}

                            @Override
                            public void damaged(LoginName login, String cause) {
                                damage.add(cause);
                            }
                        });
    }
}
