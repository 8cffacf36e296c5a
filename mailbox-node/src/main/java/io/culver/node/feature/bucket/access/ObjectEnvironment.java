package io.culver.node.feature.bucket.access;

import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Store;
import io.culver.model.time.ClockHistory;
import io.culver.model.time.Clocks;
import io.culver.node.feature.bucket.domain.ObjectTimes;
import io.culver.storage.bucket.Bucket;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * What all parts of object storage are built from.
 *
 * @param store reads the octets in its own rows only
 * @param buckets those of the settings, with metrics
 * @param random must be cryptographically secure
 * @param pause throws {@link CancellationException} when the node stops
 */
public record ObjectEnvironment(
        ObjectsConfig config,
        Store store,
        List<Bucket> buckets,
        ParcelRecords records,
        AccountKeys keys,
        BucketWatch watch,
        Clock clock,
        RandomGenerator random,
        Pause pause,
        Executor threads,
        MeterRegistry meters) {
    public static ObjectEnvironment of(
            ObjectsConfig config,
            Store store,
            Clock clock,
            RandomGenerator random,
            Pause pause,
            Executor threads,
            MeterRegistry meters) {
        List<Bucket> buckets =
                IntStream.range(0, config.buckets().size())
                        .<Bucket>mapToObj(
                                i -> new MeteredBucket(config.buckets().get(i), i == 0, meters))
                        .toList();
        var records = new ParcelRecords(store.parcels(), random);
        var check =
                new BucketCheck(
                        buckets,
                        records,
                        StoreCopy.of(store, clock),
                        store.lostChanges().place(),
                        config.times().keep(),
                        clock,
                        random,
                        pause);
        return new ObjectEnvironment(
                config,
                store,
                buckets,
                records,
                new AccountKeys(records, config.keys(), random),
                new BucketWatch(check, clock, config.times().round(), meters),
                clock,
                random,
                pause,
                threads,
                meters);
    }

    public ObjectTimes times() {
        return config.times();
    }

    /** The time, as exactly as it is stored. */
    public Instant now() {
        return Instant.ofEpochMilli(clock.millis());
    }

    /** Whether a wait that protects mail is over. */
    public boolean hasPassed(Duration wait, Instant since) {
        // The steady clock would prolong even no wait by some minutes after each outage.
        return wait.isZero() || Clocks.steady(clock).hasPassed(wait, since);
    }

    /**
     * When to check again a wait that is not over. After a jump of the clock, that is an estimate.
     */
    public Instant endOf(Duration wait, Instant since) {
        Instant byClock = since.plus(wait);
        return byClock.isAfter(now())
                ? byClock
                : now().plus(Collections.min(List.of(wait, ClockHistory.TOLERANCE)));
    }

    /** How the buckets could lose mail, as of their last check. */
    public List<String> risks() {
        List<String> risks = new ArrayList<>(watch.warnings());
        watch.trouble().ifPresent(it -> risks.add(String.valueOf(it.getMessage())));
        if (config.isSingleCopy() && config.buckets().size() == 1) {
            risks.add("culver.objects.single-copy is on: one bucket has the only copy of old mail");
        }
        return risks;
    }
}
