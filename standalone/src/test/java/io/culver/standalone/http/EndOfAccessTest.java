package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tries each cell of {@link AccessTable}: the access works before the ending, and afterwards it
 * ends within the stated time or stays. Each column has users of its own on one server, so all
 * endings happen at one moment, and the clock then advances for all.
 */
@Tag("slow")
@Timeout(600)
class EndOfAccessTest {
    /** From the logins to the endings. A minute later, links have not expired yet. */
    private static final Duration BEFORE = Duration.ofMinutes(3);

    /**
     * Of real time, for each step of the clock. Front ends look for due renewals every ten seconds.
     */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The ends of this time show that all sessions were renewed. Later, idle logins expire. */
    private static final Duration RENEWED = Duration.ofMinutes(10);

    private record Cell(Way way, Ending ending, Probe probe) {}

    private record Column(Ending ending, List<Holder> holders, List<Cell> cells) {}

    private interface Step<T> {
        void run(T on) throws Exception;
    }

    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();

    @Test
    void eachAccessEndsWhenTheManualSays(@TempDir Path data) throws Exception {
        var table = new AccessTable();
        try (var world = new AccessWorld(data)) {
            Instant end = world.clock.instant().plus(BEFORE);
            Queue<Column> columns = new ConcurrentLinkedQueue<>();
            atOnce(List.of(Ending.values()), it -> columns.add(open(world, it, end)));
            expect(columns, _ -> true, true, "does not work before the ending");

            world.clock.advance(Duration.between(world.clock.instant(), end));
            for (Column column : columns) {
                for (Holder holder : column.holders) {
                    attempt(column.ending.title, () -> column.ending.happenTo(holder));
                }
            }
            world.tick();
            Function<Cell, Optional<Duration>> promise =
                    it -> AccessTable.timeIn(table.cell(it.way, it.ending));
            Duration passed = Duration.ZERO;
            for (Duration time : timesOf(columns, promise)) {
                world.clock.advance(time.minus(passed));
                passed = time;
                expect(
                        columns,
                        it -> promise.apply(it).equals(Optional.of(time)),
                        false,
                        "still works after " + time);
                if (time.equals(RENEWED)) {
                    expect(
                            columns,
                            it -> promise.apply(it).isEmpty(),
                            true,
                            "has ended, but should stay");
                }
            }
            assertTrue(timesOf(columns, promise).contains(RENEWED));
        }
        assertEquals(
                "", wrong.stream().sorted().collect(Collectors.joining("\n")), AccessTable.PAGE);
    }

    private static List<Duration> timesOf(
            Collection<Column> columns, Function<Cell, Optional<Duration>> promise) {
        return columns.stream()
                .flatMap(it -> it.cells.stream())
                .flatMap(it -> promise.apply(it).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * A second factor would keep the password out of all other ways, so it has a user of its own.
     */
    private Column open(AccessWorld world, Ending ending, Instant end) throws Exception {
        String label = ending.name().toLowerCase(Locale.ROOT).replace('_', '-');
        Instant tokenEnd = ending == Ending.TOKEN_END ? end : end.plus(Duration.ofHours(1));
        var holder = new Holder(world, label, ending.needsLdap(), tokenEnd);
        var withCodes = new Holder(world, label + "-codes", ending.needsLdap(), tokenEnd);
        List<Cell> cells = new ArrayList<>();
        for (Way way : Way.values()) {
            Holder user = way == Way.RECOVERY_CODE ? withCodes : holder;
            if (way.existsFor(ending)) {
                attempt(
                        way.title + ", " + ending.title,
                        () -> cells.add(new Cell(way, ending, way.opening.open(user))));
            }
        }
        return new Column(ending, List.of(holder, withCodes), cells);
    }

    private void expect(
            Collection<Column> columns, Predicate<Cell> isChosen, boolean works, String complaint)
            throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        atOnce(
                columns,
                column -> {
                    for (Cell it : column.cells) {
                        if (isChosen.test(it)) {
                            attempt(
                                    it.way.title + ", " + it.ending.title,
                                    () -> assertTrue(it.probe.shows(works, deadline), complaint));
                        }
                    }
                });
    }

    /** Notes a failure and continues, so that one run names all wrong cells. */
    private void attempt(String cell, Executable work) {
        try {
            work.execute();
        } catch (Throwable failure) {
            wrong.add(cell + ": " + failure);
        }
    }

    /** So that the columns wait for pushes and renewals together. */
    private static <T> void atOnce(Collection<T> all, Step<T> step) throws Exception {
        try (var threads = Executors.newCachedThreadPool()) {
            List<Callable<T>> calls =
                    all.stream()
                            .<Callable<T>>map(it ->
                                    () -> {
                                        step.run(it);
                                        return it;
                                    })
                            .toList();
            for (Future<T> it : threads.invokeAll(calls)) {
                it.get();
            }
        }
    }
}
