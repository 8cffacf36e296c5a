package io.culver.node.frame.task;

import io.culver.accounts.store.Registry;
import io.culver.file.PrivateFiles;
import io.culver.model.time.Clocks;
import io.culver.node.frame.api.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows that this node still works on its tasks, and finds nodes that do not. A node counts as
 * silent if its row has not changed for a time, so the clocks of nodes need not agree. For one
 * thread, except {@link #node} and {@link #ofUsers}.
 */
public final class Heartbeats {
    /**
     * The row of a node.
     *
     * @param ofUsers its tasks from the queues of accounts
     */
    public record Beat(long count, Optional<OpenTasks> ofUsers) {}

    /** In the data directory of each mailbox node that has served. */
    public static final String FILE = "task-node";

    private record Sighting(long count, Instant since) {}

    private final Table<Beat> beats;
    private final Path file;
    private final Clock clock;
    private final RandomGenerator random;
    private final String process;
    private final Map<String, Sighting> others = new HashMap<>();
    private String home = "";
    private boolean isFirstLook = true;
    private long count;
    private volatile Instant renewed = Instant.EPOCH;

    /** How often a renewal came too late. */
    private final AtomicLong lapses = new AtomicLong();

    Heartbeats(Registry registry, Path data, Clock clock, RandomGenerator random) {
        this.beats = new Table<>(registry, TaskSections.NODES.at(), Beat.class);
        this.file = data.resolve(FILE);
        this.clock = clock;
        this.random = random;
        this.process = HexFormat.of().toHexDigits(random.nextInt());
    }

    /** The name of this process: that of its data directory, which outlasts it, and its own. */
    String node() {
        return home() + process;
    }

    private synchronized String home() {
        if (home.isEmpty()) {
            try {
                if (!Files.exists(file)) {
                    PrivateFiles.write(file, HexFormat.of().toHexDigits(random.nextLong()) + "\n");
                }
                home = Files.readString(file).strip() + ".";
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return home;
    }

    /** Renews the claims of this node, if that is due. */
    void renew(OpenTasks ofUsers) {
        Instant now = Clocks.neverBack(clock).instant();
        if (Duration.between(renewed, now).abs().compareTo(TaskLimits.ROUND) >= 0) {
            var beat = new Beat(++count, Optional.of(ofUsers));
            beats.put(node(), beat);
            if (!isValid()) {
                lapses.incrementAndGet();
            }
            renewed = now;
        }
    }

    /**
     * Tells any thread whether a claim that is made now still holds. A late renewal does not revive
     * it.
     */
    BooleanSupplier claim() {
        long before = lapses.get();
        return () -> isValid() && lapses.get() == before;
    }

    private boolean isValid() {
        return Clocks.neverBack(clock).instant().isBefore(renewed.plus(TaskLimits.CLAIM));
    }

    /** To be called when the node has no more tasks. */
    void rest() {
        if (!renewed.equals(Instant.EPOCH)) {
            renewed = Instant.EPOCH;
            beats.delete(node());
        }
    }

    /** The other nodes with claims that are silent, or that were this one before it started. */
    Set<String> silent(TaskQueue queue) {
        Set<String> claiming =
                Stream.concat(
                                queue.open().stream().flatMap(it -> it.node().stream()),
                                queue.holders().stream())
                        .filter(it -> !it.equals(node()))
                        .collect(Collectors.toSet());
        others.keySet().retainAll(claiming);
        Map<String, Long> counts = new HashMap<>();
        if (!claiming.isEmpty()) {
            beats.all().forEach(it -> counts.put(it.getKey(), it.getValue().count()));
        }
        Instant now = Clocks.monotonic(clock).instant();
        for (String node : claiming) {
            long seen = counts.getOrDefault(node, 0L);
            Sighting before = others.get(node);
            if (before == null || (before.count() != seen && seen != 0)) {
                others.put(
                        node,
                        new Sighting(
                                seen,
                                isFirstLook && node.startsWith(home()) ? Instant.EPOCH : now));
            }
        }
        isFirstLook = false;
        others.forEach((node, it) -> {
            if (now.isBefore(it.since().plus(TaskLimits.SILENCE))) {
                claiming.remove(node);
            }
        });
        claiming.stream().filter(counts::containsKey).forEach(beats::delete);
        return claiming;
    }

    /** The tasks of users that the other holders have last reported. */
    Stream<OpenTasks> ofUsers(TaskQueue queue) {
        return queue.holders().stream()
                .filter(it -> !it.equals(node()))
                .flatMap(it -> beats.findIfSound(it).flatMap(Beat::ofUsers).stream());
    }
}
