package io.culver.faults.nemesis;

import io.culver.model.Octets;
import io.culver.testkit.bucket.FakeObjects;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.bucket.ObjectFault;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets the buckets fail: F49 to F53. */
final class BucketFaults {
    private static final String ID = "culver-id";
    private static final String OWNER = "culver-owner";

    /** Each way of failing lasts until it has hit this often. */
    private static final int HITS = 3;

    private static final Duration LONGEST = Duration.ofMinutes(3);

    private BucketFaults() {}

    static String refusing(FaultContext context) throws InterruptedException {
        for (ObjectFault fault :
                List.of(
                        ObjectFault.AWAY,
                        ObjectFault.FULL,
                        ObjectFault.READ_ONLY,
                        ObjectFault.WRONG_KEY,
                        ObjectFault.WRONG_CLOCK,
                        ObjectFault.EXPIRES)) {
            during(context, Map.of(fault, 1.0));
        }
        during(context, FakeS3.Transport.HANGS);
        return "both";
    }

    static String badWrites(FaultContext context) throws InterruptedException {
        during(context, Map.of(ObjectFault.FORGETS, 0.3));
        during(
                context,
                Map.of(
                        ObjectFault.LOSES_RESPONSES,
                        0.3,
                        ObjectFault.DELAYS,
                        0.3,
                        ObjectFault.REPEATS,
                        0.3));
        during(context, Map.of(ObjectFault.LOSES_YOUNG, 0.2, ObjectFault.STALE_LISTS, 0.3));
        return "both";
    }

    static String badReads(FaultContext context) throws InterruptedException {
        during(
                context,
                Map.of(
                        ObjectFault.HIDES,
                        0.1,
                        ObjectFault.TRUNCATES,
                        0.1,
                        ObjectFault.EXCHANGES,
                        0.1));
        during(context, FakeS3.Transport.BREAKS);
        during(context, FakeS3.Transport.IGNORES_RANGES);
        return "both";
    }

    /** For good. The second bucket has them. */
    static String lostObjects(FaultContext context) throws InterruptedException {
        int lost =
                first(context)
                        .lose(it -> it.contains("/") && context.random().nextInt(4) == 0)
                        .size();
        context.sleep();
        return lost + " objects";
    }

    /** The first bucket is empty, then another installation's, then another copy's. */
    static String otherOwner(FaultContext context) throws InterruptedException {
        FakeObjects bucket = first(context);
        Map<String, Octets> all = bucket.lose(_ -> true);
        context.sleep();
        bucket.place(all);
        String installation =
                new String(Objects.requireNonNull(all.get(ID)).shared(), StandardCharsets.US_ASCII)
                        .split(" ", -1)[0];
        for (Map<String, Octets> marks :
                List.of(
                        Map.of(ID, mark(new UUID(7, 7).toString())),
                        Map.of(OWNER, mark(installation)))) {
            Map<String, Octets> own = bucket.contents();
            own.keySet().retainAll(marks.keySet());
            bucket.place(marks);
            context.sleep();
            bucket.place(own);
        }
        forgetOtherOwner(bucket);
        return "the first";
    }

    /** As if it had been silent for weeks, after which unnamed objects are deleted again. */
    static void forgetOtherOwner(FakeObjects bucket) {
        var _ = bucket.lose("culver-shared"::equals);
    }

    private static Octets mark(String installation) {
        return Octets.wrap(
                (installation + " 0000000000000007\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static FakeObjects first(FaultContext context) {
        return context.cluster().buckets().orElseThrow().both().getFirst().objects();
    }

    private static void during(FaultContext context, Map<ObjectFault, Double> chances)
            throws InterruptedException {
        StormBuckets buckets = context.cluster().buckets().orElseThrow();
        Map<ObjectFault, Long> before = buckets.injected();
        during(
                context,
                it -> chances.forEach(it.objects()::set),
                it -> it.objects().heal(),
                () -> tooRare(chances.keySet(), before, buckets.injected()));
    }

    /** The hits of those faults that have not hit often enough. */
    private static Map<ObjectFault, Long> tooRare(
            Set<ObjectFault> faults, Map<ObjectFault, Long> before, Map<ObjectFault, Long> now) {
        Map<ObjectFault, Long> hits = new TreeMap<>();
        faults.forEach(it -> hits.put(it, now.getOrDefault(it, 0L) - before.getOrDefault(it, 0L)));
        hits.values().removeIf(it -> it >= HITS);
        return hits;
    }

    private static void during(FaultContext context, FakeS3.Transport transport)
            throws InterruptedException {
        during(context, it -> it.set(transport), it -> it.set(FakeS3.Transport.SOUND), Map::of);
    }

    /** Moving resumes afterwards, so that the next fault has something to hit. */
    private static void during(
            FaultContext context,
            Consumer<FakeS3> inject,
            Consumer<FakeS3> remove,
            Supplier<Map<ObjectFault, Long>> tooRare)
            throws InterruptedException {
        StormBuckets buckets = context.cluster().buckets().orElseThrow();
        List<FakeS3> both = buckets.both();
        both.forEach(inject);
        try {
            context.sleep();
            Nemesis.rest(LONGEST, () -> !tooRare.get().isEmpty());
            if (!tooRare.get().isEmpty()) {
                throw new IllegalStateException(
                        "faults of the buckets have hit too rarely: %s; 'objects move' last %s"
                                .formatted(tooRare.get(), buckets.lastMove()));
            }
        } finally {
            both.forEach(remove);
        }
        FaultContext.sleep(context.length().dividedBy(2));
    }
}
