package io.culver.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.memory.MemoryStore;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JournalTest {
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
}
