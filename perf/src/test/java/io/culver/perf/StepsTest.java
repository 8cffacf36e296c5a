package io.culver.perf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.perf.report.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StepsTest {
    private final Report report = new Report();

    @Test
    void notesAFailureAndContinues() throws InterruptedException {
        var steps = new Steps(report, Duration.ofHours(1));

        assertFalse(steps.attempt("SORT", "Dovecot", StepsTest::fail));
        assertTrue(steps.attempt("SEARCH", "Dovecot", () -> {}));
        assertEquals(List.of("Dovecot: **SORT failed**: no such command"), report.remarks());
    }

    private static void fail() throws IOException {
        throw new IOException("no such command\nthe end of the log");
    }

    @Test
    void anInterruptionEndsTheRun() {
        var steps = new Steps(report, Duration.ofHours(1));

        assertThrows(
                InterruptedException.class,
                () ->
                        steps.attempt(
                                "SORT",
                                "Dovecot",
                                () -> {
                                    throw new InterruptedException();
                                }));
    }

    @Test
    void saysWhatIsMissingWhenTheTimeIsUp() {
        assertFalse(new Steps(report, Duration.ofHours(1)).isTooLateFor("SORT"));
        assertEquals(List.of(), report.remarks());

        assertTrue(new Steps(report, Duration.ZERO).isTooLateFor("SORT"));
        assertEquals(List.of("Time: it was up after 0 minutes, before SORT"), report.remarks());
    }
}
