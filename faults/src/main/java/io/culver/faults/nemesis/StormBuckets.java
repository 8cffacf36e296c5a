package io.culver.faults.nemesis;

import io.culver.faults.storm.StormSetting;
import io.culver.model.LoginName;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.feature.bucket.MoveObjects;
import io.culver.node.feature.bucket.ShowObjects;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.bucket.ObjectFault;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The two fake buckets of a storm, into which all mail moves within seconds. */
final class StormBuckets implements AutoCloseable {
    /** For objects that nothing names: the lists and waiting times below take about a minute. */
    private static final Duration QUIET = Duration.ofMinutes(10);

    /** Commands move the larger half of the messages before this age. */
    private static final Duration AFTER = Duration.ofSeconds(5);

    /** Commands that run at once: each waits for most of its time. */
    private static final int MOVERS = 2;

    private static final Duration POLL = Duration.ofSeconds(2);

    private final FakeS3 first;
    private final FakeS3 second;
    private final ExecutorService movers = Executors.newVirtualThreadPerTaskExecutor();
    private volatile Move lastMove = new Move("began");

    private record Move(String end, long nanos) {
        Move(String end) {
            this(end, System.nanoTime());
        }
    }

    StormBuckets() throws IOException {
        first = new FakeS3();
        second = new FakeS3();
    }

    /**
     * Runs {@code objects move} again and again, as the rounds of a busy node are too slow to meet
     * each fault.
     */
    void keepMoving(Supplier<AdministrationClient> administration) {
        for (int i = 0; i < MOVERS; i++) {
            var _ =
                    movers.submit(() -> {
                        while (!movers.isShutdown()) {
                            try (AdministrationClient client = administration.get()) {
                                new OperationsClient(client.channel())
                                        .follow(new MoveObjects(List.of()), _ -> {});
                                lastMove = new Move("succeeded");
                            } catch (RuntimeException e) {
                                // A bucket or the node has a fault.
                                lastMove = new Move("failed with " + e);
                            }
                            FaultContext.sleep(POLL.dividedBy(MOVERS));
                        }
                        return true;
                    });
        }
    }

    /** How and when the last command has ended. */
    String lastMove() {
        Move last = lastMove;
        long seconds = Duration.ofNanos(System.nanoTime() - last.nanos()).toSeconds();
        return "%s, %s seconds ago".formatted(last.end(), seconds);
    }

    List<FakeS3> both() {
        return List.of(first, second);
    }

    /**
     * Lines for the configuration file, below {@code culver}. A fake loses objects for one second.
     */
    String configuration() {
        Map<String, Object> keys = new TreeMap<>(first.settings("objects"));
        keys.putAll(second.settings("objects.second"));
        Map.of(
                        "delete-rows",
                        "true",
                        "after",
                        AFTER.toSeconds() + "s",
                        "early-kibibytes",
                        "1",
                        "settle",
                        "4s",
                        "delete-after",
                        "1s",
                        "abandon",
                        "10s",
                        "keep",
                        "10s",
                        "audit",
                        "20s",
                        "round",
                        "3s")
                .forEach((key, value) -> keys.put("objects." + key, value));
        return keys.entrySet().stream()
                .map(it -> "  %s: \"%s\"\n".formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining());
    }

    /**
     * After the load: moves the rest, reads all mail, and waits until the buckets have only named
     * objects.
     *
     * @param slims whether the store slims the metas of old mail
     * @return what was found
     * @throws IOException if mail is lost, wrong or has not moved, or unnamed objects stay
     */
    String finish(AdministrationClient administration, int users, boolean slims)
            throws IOException, InterruptedException {
        movers.shutdownNow();
        FaultContext.sleep(AFTER);
        var operations = new OperationsClient(administration.channel());
        operations.follow(new MoveObjects(List.of()), _ -> {});
        List<String> differences = new ArrayList<>();
        for (int user = 0; user < users; user++) {
            operations
                    .run(
                            new VerifyAccounts(
                                    Optional.of(new LoginName(StormSetting.user(user))),
                                    false,
                                    true))
                    .examples()
                    .forEach(it -> differences.add(it.text()));
        }
        if (!differences.isEmpty()) {
            throw new IOException("mail is lost or wrong: " + differences);
        }
        BucketFaults.forgetOtherOwner(first.objects()); // a node may have marked it late
        long end = System.nanoTime() + QUIET.toNanos();
        while (true) {
            ShowObjects.Shown shown = operations.run(new ShowObjects(List.of(), false));
            long moved = shown.mail().getLast().messages();
            List<Long> objects =
                    both().stream()
                            .map(it ->
                                    it.objects().contents().keySet().stream()
                                            .filter(name -> name.contains("/"))
                                            .count())
                            .toList();
            long slim = shown.slim().orElse(0L);
            if (moved > 0
                    && slim == (slims ? moved : 0)
                    && moved == shown.mail().stream().mapToLong(ShowObjects.Mail::messages).sum()
                    && objects.stream().allMatch(it -> it == shown.objects())
                    && shown.lost() == 0) {
                return "Buckets: all %s messages in %s objects, 0 lost or wrong, 0 unnamed objects; %s slim metas; faults %s"
                        .formatted(moved, shown.objects(), slim, injected());
            }
            if (System.nanoTime() > end) {
                throw new IOException(
                        "the buckets have " + objects + " objects, and the store says " + shown);
            }
            FaultContext.sleep(POLL);
        }
    }

    /** How often each fault has hit. */
    Map<ObjectFault, Long> injected() {
        Map<ObjectFault, Long> all = new TreeMap<>();
        both().forEach(it ->
                it.objects()
                        .injected()
                        .forEach((fault, times) -> all.merge(fault, times, Long::sum)));
        return all;
    }

    @Override
    public void close() {
        movers.shutdownNow();
        both().forEach(FakeS3::close);
    }
}
