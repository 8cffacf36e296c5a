package io.culver.perf.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds Capacity to the kept measurements. {@code -Dcapacity=rewrite} rewrites it. */
@Tag("slow")
class CapacityTest {
    private static final Path ROOT = Path.of("..");

    private static final String PAGE =
            """
            | Letter | Meaning | Assumed here | Yours |
            |---|---|---|---|
            | R | replicas | 3 | |
            | N | disk | 4 GB | |

            | Result | Formula | 10⁵ | 10⁶ | 10⁷ |
            |---|---|--:|--:|--:|
            | cores | `work` = n ÷ 100 × `store` | 7.5 | 75 | 750 |
            | Cassandra's | `work.cassandra` | 6 | 60 | 600 |
            | reads | `work.reads` | 3,000 | 30,000 | 300,000 |
            | disk | d = nR `old-disk` | 150 MB | 1.5 GB | 15 GB |
            | price | ⌈d ÷ N⌉ × $500 | $500 | $500 | $2,000 |
            """;
    private static final String DISK = "old-disk\tCulver\tall=500\n";
    private static final String STORE = "store\tCulver\tfront end=0.5\tmailbox=1\tCassandra=2";

    @Test
    void pageAndDrawingFollowFromTheMeasurements() throws IOException {
        Path text = ROOT.resolve("docs/reference/capacity.md");
        Path drawing = ROOT.resolve("docs/images/capacity.svg");
        var results = Results.parse(kept("cluster"));
        var page = new CapacityPage(Files.readString(text), results, kept("ageing"));
        if ("rewrite".equals(System.getProperty("capacity"))) {
            Files.writeString(text, page.text());
            Files.writeString(drawing, PriceDrawing.of(page));
        }
        String advice = "run this test with -Dcapacity=rewrite";
        assertEquals(page.text(), Files.readString(text), advice);
        assertEquals(PriceDrawing.of(page), Files.readString(drawing), advice);
    }

    @Test
    void replacesOutdatedFigures() {
        String outdated = PAGE.replace("75", "1").replace("15 GB", "1 TB").replace("$2,000", "$1");
        var results = Results.parse(DISK + STORE + "\treads=2\tserial=1");
        assertEquals(PAGE, new CapacityPage(outdated, results).text());
    }

    @Test
    void refusesResultsThatLackARowOrAreOfSeveralReplicas() {
        for (String results : List.of(DISK, DISK + STORE)) {
            var page = new CapacityPage(PAGE, Results.parse(results));
            assertThrows(IllegalArgumentException.class, page::text);
        }
    }

    @Test
    void evaluatesFormulasFromLeftToRightWithProductsFirst() {
        assertEquals(14, Formula.value("4a + 3c", _ -> 2));
        assertEquals(5, Formula.value("10 − 3 − a", _ -> 2));
        assertEquals(25, Formula.value("1,000 ÷ a × 50 ms", _ -> 2), 1e-9);
        assertEquals(-2048, Formula.value("2 KiB (1 − `two`)", _ -> 2));
        assertThrows(IllegalArgumentException.class, () -> Formula.value("(a + 1", _ -> 2));
    }

    private static String kept(String run) throws IOException {
        return Files.readString(ROOT.resolve("perf/results/" + run + ".tsv"));
    }
}
