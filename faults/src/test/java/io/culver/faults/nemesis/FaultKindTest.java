package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.faults.history.Event;
import io.culver.faults.history.History;
import io.culver.faults.history.Verb;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The report's row for all faults of one kind. */
@Tag("slow")
class FaultKindTest {
    private static final List<Event> HISTORY =
            History.parse(
                    """
                    900000 950000 u0 u0.1 NOOP OK INBOX - - 0
                    1100000 1200000 u1 u1.1 STORE NO INBOX - 1 0
                     90000 b1 NO [UNAVAILABLE] not now
                    1100000 1300000 u0 u0.1 NOOP OK INBOX - - 0
                    1000000 2000000 nemesis nemesis FAULT OK - - - 0 F2 mailbox 1
                    3000000 4000000 nemesis nemesis FAULT OK - - - 0 F21 mailbox 2
                    2500000 5500000 u0 u0.1 NOOP OK INBOX - - 0
                    5200000 5600000 u1 u1.2 NOOP INFO INBOX - - 0
                    5000000 6000000 nemesis nemesis FAULT OK - - - 0 F2 mailbox 2
                    """);

    @Test
    void combinesTheFaultsOfOneKind() {
        List<Event> faults = HISTORY.stream().filter(it -> it.verb() == Verb.FAULT).toList();
        List<FaultWindow> windows =
                List.of(
                        FaultWindow.of(faults.get(0), HISTORY, faults.get(1).begun()),
                        FaultWindow.of(faults.get(1), HISTORY, faults.get(2).begun()),
                        FaultWindow.of(faults.get(2), HISTORY, Long.MAX_VALUE));

        assertEquals(
                List.of(
                        "| F2 kill -9 of a mailbox node | 2 | 2 | 1 | 1 | 500"
                                + " | 125 / 3000 | 200 / 200 | 3000 / 3000 |",
                        "| F21 a mailbox node paused | 1 | 0 | 0 | 0 | 2000"
                                + " | 200 / 3000 | – | – |"),
                FaultKind.of(windows).stream().map(FaultKind::row).toList());
    }
}
