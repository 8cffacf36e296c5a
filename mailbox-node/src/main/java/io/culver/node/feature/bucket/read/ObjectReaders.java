package io.culver.node.feature.bucket.read;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.search.LargeFiles;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.runtime.memory.HeapShare;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/** Creates the objects that read from the buckets. */
public final class ObjectReaders {
    /** Room for two requests of the largest size, and for as much again. */
    private static final long LEAST_OCTETS = 4L * ObjectLimits.REQUEST_OCTETS;

    private final BucketReads reads;
    private final KnownLabels labels;
    private final Ranges ranges;
    private final Store store;
    private final BucketFiles files;

    /** The same, where {@code onNew} gets the size of each content that is stored. */
    public ObjectReaders(ObjectEnvironment environment, BiConsumer<AccountId, DataSize> onNew) {
        Executor threads = environment.threads();
        long octets = Math.max(LEAST_OCTETS, HeapShare.BUCKET_READS.size().octets());
        reads = new BucketReads(environment.buckets(), environment.watch(), octets, threads);
        labels = new KnownLabels(environment, octets / 2);
        ranges = new Ranges(reads, threads, environment.clock(), octets);
        var ahead =
                new ReadAhead(
                        labels,
                        ranges,
                        reads,
                        threads,
                        environment.clock(),
                        Math.min(ObjectLimits.AHEAD_OCTETS, octets / 4));
        Store rows = environment.store();
        var reader = new ParcelReader(environment, labels, reads, ranges, ahead);
        var blobs = new ParcelBlobs(rows.blobs(), labels, reader::read, ahead);
        var metas = new ParcelMetas(rows.messages(), new WholeMetas(labels, reader, blobs), onNew);
        store = rows.withContents(metas, blobs);
        files = new BucketFiles(environment, labels, reads, ranges);
    }

    /** The store, reading from rows and from parcels. */
    public Store store() {
        return store;
    }

    public LargeFiles files() {
        return files;
    }

    /** Forgets the key of a removed account, whose email ids may be given again. */
    public void forget(AccountId account) {
        labels.forgetKey(account);
    }

    /**
     * To be called after each check of the buckets. Also frees memory that has not been used for a
     * while.
     */
    public void afterCheck() {
        reads.afterCheck();
        ranges.trim();
    }
}
