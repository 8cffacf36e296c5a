package io.culver.node.feature.bucket;

import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.OutsideContents;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.owner.ContentDeleter;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.search.LargeFiles;
import io.culver.mailbox.store.Store;
import io.culver.model.MailException;
import io.culver.node.admin.keys.KeyFile;
import io.culver.node.feature.bucket.access.KeyDeleter;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.access.ParcelRecords;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.move.Collector;
import io.culver.node.feature.bucket.move.LargeMail;
import io.culver.node.feature.bucket.move.MoveRounds;
import io.culver.node.feature.bucket.move.Mover;
import io.culver.node.feature.bucket.move.MoverPorts;
import io.culver.node.feature.bucket.move.Returner;
import io.culver.node.feature.bucket.read.ObjectReaders;
import io.culver.node.frame.walk.NodeJobs;
import io.culver.runtime.Waits;
import io.culver.storage.UnusableStoreException;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and owns the objects of a node that has a bucket. */
public final class ObjectStorage implements OutsideContents, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ObjectStorage.class);

    private final ObjectEnvironment environment;
    private final ObjectReaders readers;
    private final LargeMail large;
    private final List<Thread> background = new CopyOnWriteArrayList<>();

    /** Sends no request yet. */
    public ObjectStorage(ObjectEnvironment environment) {
        this.environment = environment;
        large = new LargeMail(environment);
        readers = new ObjectReaders(environment, large::note);
    }

    /** Fails with {@link UnusableStoreException} if the store has mail that only a bucket has. */
    public static void requireNoneNeeded(Store store, RandomGenerator random) {
        if (store.parcels().needsBucket().isSet() || hasDeletedRows(store, random)) {
            throw new UnusableStoreException(
                    "old mail of this store is in a bucket: set culver.objects.endpoint and bucket; to do without one, run 'culver objects return' first");
        }
    }

    /** The mark alone is lost if an operator repairs the file {@code FORMAT}. */
    private static boolean hasDeletedRows(Store store, RandomGenerator random) {
        try {
            return new ParcelRecords(store.parcels(), random)
                    .installation()
                    .filter(Installation::hasDeletedRows)
                    .isPresent();
        } catch (MailException _) {
            return false; // a damaged file must not keep the other mail from being served
        }
    }

    @Override
    public Store store() {
        return readers.store();
    }

    @Override
    public ContentDeleter deleting(ContentDeleter rows) {
        return new KeyDeleter(rows, environment.records(), readers::forget);
    }

    @Override
    public LargeFiles files() {
        return readers.files();
    }

    /**
     * Begins to move mail. Fails with {@link UnusableStoreException} if a bucket answers at once,
     * and belongs to another installation. Any other fault only pauses moving: new mail needs no
     * bucket.
     */
    public ObjectCommands start(
            MoverPorts ports, AccountDirectory directory, Rounds rounds, NodeJobs jobs) {
        var mover = new Mover(environment, ports, readers.store());
        var work = new MoveRounds(environment, mover, new Collector(environment, ports), directory);
        var checked = new CountDownLatch(1);
        background.add(
                rounds.start(
                        work.checking(() -> {
                            checked.countDown();
                            readers.afterCheck();
                        })));
        refuseForeignBucket(checked);
        if (environment.config().deletesRows()) {
            environment
                    .config()
                    .keepsRows()
                    .ifPresent(it ->
                            log.atWarn()
                                    .addKeyValue("cause", it)
                                    .log("Rows of moved mail are kept"));
        }
        background.add(rounds.start(work.moving()));
        if (environment.config().large().isPresent()) {
            background.add(rounds.start(work.noting(large)));
        }
        return new ObjectCommands(
                environment,
                ports,
                mover,
                new Returner(environment, ports, readers.store()),
                directory,
                jobs);
    }

    private void refuseForeignBucket(CountDownLatch checked) {
        Waits.within(ObjectLimits.FIRST_CHECK, checked::await);
        Optional<BucketException> foreign =
                environment.watch().trouble().filter(it -> it.fault() == BucketFault.FOREIGN);
        if (foreign.isPresent()) {
            close();
            throw new UnusableStoreException(String.valueOf(foreign.get().getMessage()));
        }
    }

    /** Until when a backup that began at this time finds its objects; empty if it needs none. */
    public Optional<Instant> restorableUntil(Instant begun) {
        return environment.records().installation().flatMap(it -> it.restorableUntil(begun));
    }

    /** Ends the rounds. Another node continues what they have begun. */
    @Override
    public void close() {
        background.forEach(Thread::interrupt);
    }

    /** The operator's keys for old mail. */
    public KeyFile keys() {
        return new KeyFile(
                KeyFile.OBJECTS, environment.config().keys(), environment.keys()::lacksKey);
    }

    List<String> risks() {
        return environment.risks();
    }
}
