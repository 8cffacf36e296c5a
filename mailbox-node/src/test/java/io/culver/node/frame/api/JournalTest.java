package io.culver.node.frame.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.memory.MemoryStore;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class JournalTest {
    private final Journal journal =
            new Journal(
                    new Table<>(
                            MemoryStore.open().accounts().registry(),
                            CoreSections.STORE.at(),
                            Journal.Page.class),
                    4);

    private static RawJson entry(int number) {
        return new RawJson("{\"n\":" + number + "}");
    }

    @Test
    void keepsTheLatestPages() {
        IntStream.rangeClosed(1, 260).forEach(it -> journal.append(entry(it)));
        assertEquals(
                IntStream.rangeClosed(151, 260)
                        .mapToObj(it -> new Journal.Numbered(it, entry(it)))
                        .toList(),
                journal.after(0, 1_000));
        assertEquals(List.of(new Journal.Numbered(201, entry(201))), journal.after(200, 1));
        assertEquals(List.of(), journal.after(260, 1));
        assertEquals(5, journal.rows().all().size());
    }

    @Test
    void writersAtTheSameTimeLoseNothing() {
        try (var threads = Executors.newFixedThreadPool(4)) {
            IntStream.range(0, 200)
                    .forEach(it ->
                            threads.execute(() -> {
                                journal.intend(entry(it));
                                journal.settle(entry(it), it % 2 == 0, 0);
                            }));
        }
        assertEquals(
                IntStream.range(0, 100).mapToObj(it -> entry(2 * it)).collect(Collectors.toSet()),
                journal.after(0, 1_000).stream()
                        .map(Journal.Numbered::entry)
                        .collect(Collectors.toSet()));
        assertEquals(100, journal.head().last());
        assertEquals(List.of(), journal.head().intents());
    }

    /** What stays of an entry of {@link #named}. */
    public record Expired(Instant time) implements Journal.Remnant {}

    private static RawJson named(int second) {
        return new RawJson(
                "{\"time\":\"%s\",\"name\":\"ada\"}".formatted(Instant.ofEpochSecond(second)));
    }

    private List<Long> numbersAfter(long number) {
        return journal.after(number, 1_000).stream().map(Journal.Numbered::number).toList();
    }

    @Test
    void skipsOnceForEachFloorAndKeepsTheEarlierEntries() {
        journal.settle(named(1), true, 0);
        journal.settle(named(2), true, 1_000);
        journal.settle(named(3), true, 1_000);
        journal.settle(named(4), true, 2_000);
        assertEquals(List.of(1L, 1_026L, 1_027L, 2_051L), numbersAfter(0));
        assertEquals(List.of(1_026L, 1_027L, 2_051L), numbersAfter(4));
        assertEquals(3, journal.head().countAfter(1));

        journal.expire(Instant.ofEpochSecond(3), Expired.class);
        assertEquals(List.of(1_027L, 2_051L), numbersAfter(0));
        assertEquals(2, journal.head().countAfter(0));
    }

    @ParameterizedTest
    @CsvSource({"0,3", "1,3", "25,2", "30,2", "50,1", "55,1", "60,1"})
    void oldEntriesLeaveNoNameAndNoGapBeforeTheNextOne(int expired, int rows) {
        IntStream.rangeClosed(1, 60).forEach(it -> journal.append(named(it)));
        journal.expire(Instant.ofEpochSecond(expired + 1), Expired.class);
        journal.append(named(61));

        assertEquals(LongStream.rangeClosed(expired + 1, 61).boxed().toList(), numbersAfter(0));
        assertEquals(rows, journal.rows().all().size());
        assertEquals(
                61 - expired,
                journal.rows().stream()
                        .flatMap(it -> it.getValue().entries().stream())
                        .filter(it -> it.text().contains("ada"))
                        .count());
    }
}
