package io.culver.search.index;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.lucene.util.BytesRef;
import org.junit.jupiter.api.Test;

/** The filter of a piece never hides a text that it has, and excludes most others. */
class TriplesTest {
    private final Random random = new Random(1);

    @Test
    void acceptsEachSubstring() {
        List<String> units = List.of("a", "b", "7", "é", " ", ";", "-", "請", "𝒜", "😀");
        for (int i = 0; i < 200; i++) {
            List<String> text = random.ints(20, 0, units.size()).mapToObj(units::get).toList();
            BytesRef filter = Triples.filter(List.of("other", String.join("", text)));
            for (int from = 0; from < text.size(); from++) {
                for (int to = from; to <= text.size(); to++) {
                    String wanted = String.join("", text.subList(from, to));
                    assertTrue(new Triples(wanted).mayBeIn(filter), wanted);
                }
            }
        }
    }

    @Test
    void excludesMostDatesThatATableLacks() {
        String table =
                random.ints(1_100, 100, 100_000)
                        .mapToObj(
                                it -> it + ";2026-03-" + (10 + it % 19) + ";transfer;" + it / 100.0)
                        .collect(Collectors.joining(" "));
        BytesRef filter = Triples.filter(List.of(table));
        long accepted =
                IntStream.range(30, 100)
                        .filter(day -> new Triples("2026-03-" + day).mayBeIn(filter))
                        .count();
        assertTrue(accepted < 70 / 6, accepted + " of 70");
    }
}
