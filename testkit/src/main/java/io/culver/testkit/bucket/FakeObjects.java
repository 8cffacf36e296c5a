package io.culver.testkit.bucket;

import io.culver.model.Octets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The objects of a bucket in memory, with faults. Thread-safe; with a manual clock, a seed decides
 * everything.
 */
public final class FakeObjects {
    private static final int SMALL_OCTETS = 100;

    private final Clock clock;
    private final RandomGenerator random;
    private final Duration young;
    private final NavigableMap<String, Stored> objects = new TreeMap<>();
    private final NavigableMap<String, Stored> deleted = new TreeMap<>();
    private final Map<ObjectFault, Double> chances = new EnumMap<>(ObjectFault.class);
    private final Map<ObjectFault, Long> injected = new EnumMap<>(ObjectFault.class);
    private final PriorityQueue<Late> late = new PriorityQueue<>(Comparator.comparing(Late::time));
    private final Set<String> overwritten = new TreeSet<>();
    private Consumer<String> onDeletion = _ -> {};

    /**
     * Starts empty, and without faults.
     *
     * @param young only objects below this age are lost; late requests take up to twice as long
     */
    public FakeObjects(Clock clock, RandomGenerator random, Duration young) {
        this.clock = clock;
        this.random = random;
        this.young = young;
    }

    private record Stored(Octets octets, Instant created, Instant modified) {}

    private record Late(Instant time, Runnable change) {}

    /** A range of an object, and the size of all of it. */
    public record Read(Octets octets, long size, Instant modified, Instant time, boolean expires) {}

    /** An error response. */
    public static final class Refusal extends Exception {
        private static final long serialVersionUID = 1L;

        private final int status;

        Refusal(int status, String code) {
            super(code, null, false, false);
            this.status = status;
        }

        public int status() {
            return status;
        }
    }

    /** Lets a fault hit this share of the requests that it can hit. */
    public synchronized void set(ObjectFault fault, double chance) {
        chances.put(fault, chance);
    }

    /** Ends all faults. Late requests still arrive. */
    public synchronized void heal() {
        chances.clear();
    }

    /** How often each fault has hit. */
    public synchronized Map<ObjectFault, Long> injected() {
        return new TreeMap<>(injected);
    }

    /** Calls a listener before an existing object is deleted on request. */
    public synchronized void onDeletion(Consumer<String> listener) {
        onDeletion = listener;
    }

    private boolean hits(ObjectFault fault) {
        boolean hits =
                chances.containsKey(fault)
                        && random.nextDouble() < chances.getOrDefault(fault, 0.0);
        if (hits) {
            injected.merge(fault, 1L, Long::sum);
        }
        return hits;
    }

    /** Carries out the late requests that are due. */
    public synchronized void catchUp() {
        while (!late.isEmpty() && !late.element().time.isAfter(clock.instant())) {
            late.remove().change.run();
        }
    }

    private void begin() throws Refusal {
        catchUp();
        if (chances.containsKey(ObjectFault.LOSES_YOUNG)) {
            Instant since = clock.instant().minus(young);
            objects.values()
                    .removeIf(it -> it.created.isAfter(since) && hits(ObjectFault.LOSES_YOUNG));
        }
        if (hits(ObjectFault.AWAY)) {
            throw new Refusal(503, "ServiceUnavailable");
        }
        if (hits(ObjectFault.WRONG_KEY)) {
            throw new Refusal(403, "InvalidAccessKeyId");
        }
    }

    public synchronized void put(String name, Octets octets) throws Refusal {
        begin();
        if (octets.size() > SMALL_OCTETS && hits(ObjectFault.FULL)) {
            throw new Refusal(403, "QuotaExceeded");
        }
        change(() -> {
            Stored before = objects.getOrDefault(name, deleted.get(name));
            if (before != null && !before.octets.equals(octets)) {
                overwritten.add(name);
            }
            Stored present = objects.get(name);
            objects.put(
                    name,
                    new Stored(
                            octets,
                            present == null ? clock.instant() : present.created,
                            clock.instant()));
        });
    }

    public synchronized void delete(String name) throws Refusal {
        begin();
        change(() -> {
            if (objects.containsKey(name)) {
                onDeletion.accept(name);
                deleted.put(name, Objects.requireNonNull(objects.remove(name)));
            }
        });
    }

    private void change(Runnable change) throws Refusal {
        if (hits(ObjectFault.READ_ONLY)) {
            throw new Refusal(403, "AccessDenied");
        }
        if (hits(ObjectFault.FORGETS)) {
            return;
        }
        boolean isDelayed = hits(ObjectFault.DELAYS);
        if (isDelayed || hits(ObjectFault.REPEATS)) {
            late.add(
                    new Late(
                            clock.instant().plusMillis(random.nextLong(2 * young.toMillis() + 1)),
                            change));
        }
        if (!isDelayed) {
            change.run();
        }
        if (isDelayed || hits(ObjectFault.LOSES_RESPONSES)) {
            throw new Refusal(500, "InternalError");
        }
    }

    /** Empty for 404. */
    public synchronized Optional<Read> get(String name, long offset, long length) throws Refusal {
        begin();
        Stored stored = objects.get(name);
        if (stored == null || hits(ObjectFault.HIDES)) {
            return Optional.empty();
        }
        byte[] all = stored.octets.shared();
        if (objects.size() > 1 && hits(ObjectFault.EXCHANGES)) {
            all =
                    Objects.requireNonNullElse(objects.higherEntry(name), objects.firstEntry())
                            .getValue()
                            .octets
                            .shared();
        }
        int from = (int) Math.min(offset, all.length);
        int to = from + (int) Math.min(length, all.length - from);
        boolean isCut = to > from && hits(ObjectFault.TRUNCATES);
        to = isCut ? random.nextInt(from, to) : to;
        Duration error = hits(ObjectFault.WRONG_CLOCK) ? Duration.ofDays(1) : Duration.ZERO;
        return Optional.of(
                new Read(
                        Octets.wrap(Arrays.copyOfRange(all, from, to)),
                        isCut ? to : all.length,
                        stored.modified.plus(error),
                        clock.instant().plus(error),
                        hits(ObjectFault.EXPIRES)));
    }

    /** The sizes of the objects with a prefix, by their names. */
    public synchronized NavigableMap<String, Integer> list(String prefix) throws Refusal {
        begin();
        NavigableMap<String, Integer> sizes = new TreeMap<>();
        String end = prefix + Character.MAX_VALUE;
        deleted.subMap(prefix, end)
                .forEach((name, it) -> {
                    if (hits(ObjectFault.STALE_LISTS)) {
                        sizes.put(name, it.octets.size());
                    }
                });
        objects.subMap(prefix, end)
                .forEach((name, it) -> {
                    if (!hits(ObjectFault.STALE_LISTS)) {
                        sizes.put(name, it.octets.size());
                    }
                });
        return sizes;
    }

    /** What it really has. */
    public synchronized NavigableMap<String, Octets> contents() {
        catchUp();
        NavigableMap<String, Octets> all = new TreeMap<>();
        objects.forEach((name, it) -> all.put(name, it.octets));
        return all;
    }

    public synchronized boolean has(String name) {
        return objects.containsKey(name);
    }

    /** The names that have had two contents. */
    public synchronized Set<String> overwritten() {
        return Set.copyOf(overwritten);
    }

    /** Removes objects behind the back of the client, and returns them. */
    public synchronized Map<String, Octets> lose(Predicate<String> names) {
        Map<String, Octets> lost = contents();
        lost.keySet().removeIf(names.negate());
        objects.keySet().removeAll(lost.keySet());
        return lost;
    }

    /** Adds or replaces old objects behind the back of the client. */
    public synchronized void place(Map<String, Octets> some) {
        some.forEach((name, octets) ->
                objects.put(name, new Stored(octets, Instant.EPOCH, Instant.EPOCH)));
    }
}
