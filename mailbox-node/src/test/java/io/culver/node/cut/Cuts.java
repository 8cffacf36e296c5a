package io.culver.node.cut;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.Hook;
import io.culver.proto.GrpcErrors;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cuts the operation of a scene at each write, by each {@link Fault}. Its caller repeats it at the
 * other node, or does not. After five minutes and after 40 days, all must be as if it had never
 * run, or had run once.
 */
final class Cuts {
    /** In place of a number of runs: only {@link Scene#firstHalf} has run. */
    private static final int HALF = -1;

    private final Scene scene;
    private final Stores stores;
    private final Path folder;
    private final Map<String, Map<String, String>> expected = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private int count;

    Cuts(Scene scene, Stores stores, Path folder) {
        this.scene = scene;
        this.stores = stores;
        this.folder = folder;
    }

    /** The number of runs in which a fault has met a write. */
    int count() {
        return count;
    }

    /** Returns the violations. */
    List<String> run(List<Fault> faults) {
        return run(faults, false);
    }

    /** With {@code takesTurns}, each write meets only one of the faults. */
    List<String> run(List<Fault> faults, boolean takesTurns) {
        assertEquals(
                has(Scene.Trait.UNSEEN),
                expected(0, false).equals(expected(1, false)),
                () ->
                        "whether nothing changes: "
                                + differing(expected(0, false), expected(1, false)));
        for (Fault fault : faults) {
            if (fault == Fault.OVERTAKEN && has(Scene.Trait.ALONE)) {
                continue;
            }
            int step = takesTurns ? faults.size() : 1;
            for (int write = 1 + faults.indexOf(fault) % step;
                    cut(write, fault, true);
                    write += step) {
                if (fault != Fault.OVERTAKEN) {
                    var _ = cut(write, fault, false);
                }
            }
        }
        return violations;
    }

    private boolean has(Scene.Trait trait) {
        return scene.traits.contains(trait);
    }

    World prepare() {
        var world = new World(stores, folder, scene.traits);
        for (Step step : scene.preparation) {
            step.at(world, world.second);
            world.clock.advance(Duration.ofSeconds(11));
        }
        world.first.pass(name -> name.matches("site|domain-.*|buckets|store-copy"));
        world.isPrepared = true;
        return world;
    }

    /** The pictures after undisturbed runs. */
    private Map<String, String> expected(int runs, boolean withSequel) {
        return expected.computeIfAbsent(
                runs + " " + withSequel, _ -> undisturbed(runs, withSequel));
    }

    private Map<String, String> undisturbed(int runs, boolean withSequel) {
        try (World world = prepare()) {
            if (runs == HALF) {
                scene.firstHalf.orElseThrow().at(world, world.first);
            }
            if (runs > 0) {
                scene.operation.at(world, world.first);
            }
            if (runs > 1) {
                attempt(scene.operation, world, world.second);
            }
            if (withSequel) {
                attempt(scene.sequel, world, world.second);
            }
            return pictures(world);
        }
    }

    private static Map<String, String> pictures(World world) {
        Map<String, String> all = new TreeMap<>();
        world.first.awaitIdle();
        for (Duration time : List.of(Duration.ofMinutes(5), Duration.ofDays(40))) {
            world.pass(time);
            world.pass(Duration.ofMinutes(2));
            Picture.of(world)
                    .forEach((thing, content) -> all.put(thing + " after " + time, content));
        }
        return all;
    }

    @CanIgnoreReturnValue
    private static Optional<MailException> attempt(Step step, World world, CutNode node) {
        try {
            step.at(world, node);
            return Optional.empty();
        } catch (MailException failure) {
            return Optional.of(failure);
        } catch (StatusRuntimeException failure) {
            return Optional.of((MailException) GrpcErrors.fromChange(failure));
        }
    }

    /** Returns false if the operation has fewer writes. */
    private boolean cut(int write, Fault fault, boolean repeats) {
        try (World world = prepare();
                var caller = Context.ROOT.withCancellation()) {
            world.knife.aim(
                    write,
                    fault,
                    it -> !it.equals("Registry.replace site-rescue")); // only progress

            var request =
                    new FutureTask<>(
                            caller.wrap(() -> attempt(scene.operation, world, world.first)));
            Thread.startVirtualThread(request);
            eventually(() -> request.isDone() || world.knife.struck().isPresent());
            world.knife.putAway();
            if (world.knife.struck().isEmpty()) {
                return false;
            }
            count++;
            List<Integer> runs =
                    switch (fault) {
                        case REFUSED, DEAD, UNKNOWN ->
                                afterAnswer(
                                        world, assertDoesNotThrow(() -> request.get()), repeats);
                        case PAUSED -> {
                            caller.cancel(null);
                            yield duringPause(world, repeats);
                        }
                        case OVERTAKEN -> overtake(world, request);
                    };
            world.knife.wake();
            String answer =
                    assertDoesNotThrow(() -> request.get())
                            .map(it -> it.error().name())
                            .orElse("success");
            differences(pictures(world), runs, fault == Fault.PAUSED)
                    .ifPresent(it ->
                            violations.add(
                                    "%s at write %s (%s), %s, %s: %s"
                                            .formatted(
                                                    fault,
                                                    write,
                                                    world.knife.struck().orElseThrow(),
                                                    answer,
                                                    repeats ? "repeated" : "left",
                                                    it)));
            return true;
        }
    }

    /** This and the next methods return how often the operation may seem to have run. */
    private List<Integer> afterAnswer(
            World world, Optional<MailException> failure, boolean repeats) {
        world.first.awaitIdle();
        if (repeats) {
            if (repeat(world).filter(MailException::isTemporary).isPresent()) {
                world.clock.advance(IntentLimits.ABANDONED.multipliedBy(3));
                repeat(world);
            }
            return afterRepetition();
        }
        if (failure.isEmpty()) {
            return has(Scene.Trait.REPORTS) ? List.of(0, 1) : List.of(1);
        }
        return failure.get().error() == MailError.OUTCOME_UNKNOWN || has(Scene.Trait.NO_STATUS)
                ? List.of(0, 1)
                : List.of(0);
    }

    private List<Integer> afterRepetition() {
        return has(Scene.Trait.EACH_TIME) ? List.of(1, 2) : List.of(1);
    }

    private List<Integer> duringPause(World world, boolean repeats) {
        world.clock.advance(IntentLimits.ABANDONED.multipliedBy(3));
        if (scene.name.equals("site demote")) {
            world.ship(); // it is refused while the standby is behind
        }
        if (repeats) {
            repeat(world);
        }
        attempt(scene.sequel, world, world.second);
        return repeats ? afterRepetition() : List.of(0, 1);
    }

    private List<Integer> overtake(World world, FutureTask<Optional<MailException>> request) {
        boolean isDone = repeat(world).filter(MailException::isTemporary).isEmpty();
        world.knife.wake();
        if (assertDoesNotThrow(() -> request.get()).isPresent() && !isDone) {
            repeat(world);
        }
        return afterRepetition();
    }

    /**
     * A node that waits for another one reads the same row again and again. It gives up at once
     * here.
     */
    @CanIgnoreReturnValue
    private Optional<MailException> repeat(World world) {
        var reads = new AtomicInteger();
        world.onSecond =
                (name, arguments, call) -> {
                    if (name.matches("Registry.(add|replace|delete)")) {
                        reads.set(0);
                    } else if (name.equals("Registry.find")
                            && reads.addAndGet(weight(arguments)) > 9) {
                        throw new MailException(
                                MailError.UNAVAILABLE, "An earlier operation has not ended");
                    }
                    return call.get();
                };
        try {
            return attempt(scene.operation, world, world.second);
        } finally {
            world.second.awaitIdle();
            world.onSecond = Hook.NONE;
        }
    }

    private static int weight(List<Object> key) {
        return key.contains("ledger")
                ? 1
                : AccountSections.INTENTS.has(key.getFirst().toString()) ? 4 : 0;
    }

    private Optional<String> differences(
            Map<String, String> found, List<Integer> runs, boolean withSequel) {
        List<Map<String, String>> allowed =
                Stream.concat(
                                runs.stream(),
                                scene
                                        .firstHalf
                                        .filter(_ -> runs.contains(0))
                                        .map(_ -> HALF)
                                        .stream())
                        .map(it -> expected(it, withSequel))
                        .toList();
        List<Set<String>> differing = allowed.stream().map(it -> differing(it, found)).toList();
        boolean isOpen = runs.contains(0) && runs.contains(1);
        differing.forEach(
                it -> it.removeIf(isOpen ? scene.isLeft.or(scene.isGradual) : scene.isLeft));
        Set<String> fewest = Collections.min(differing, Comparator.comparingInt(Set::size));
        Map<String, String> nearest = allowed.get(differing.indexOf(fewest));
        if (has(Scene.Trait.MANY) && isOpen) {
            differing.forEach(fewest::retainAll);
        }
        return fewest.stream()
                .map(it ->
                        "\n  %s: %s\n    instead of %s"
                                .formatted(it, found.get(it), nearest.get(it)))
                .reduce(String::concat);
    }

    private static Set<String> differing(Map<String, String> a, Map<String, String> b) {
        return Stream.concat(a.keySet().stream(), b.keySet().stream())
                .filter(it -> !Objects.equals(a.get(it), b.get(it)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
