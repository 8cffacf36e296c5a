package io.culver.faults.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.faults.history.Event;
import io.culver.faults.history.Outcome;
import io.culver.faults.history.StormCommand;
import io.culver.faults.history.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class JmapEmailsTest {
    /** Each step is a verb, its outcome and its words. */
    @ParameterizedTest
    @CsvSource({
        "SET OK a x; SET NO a y; GET OK a x; SET INFO a absent; GET OK; CHANGES OK, 0",
        "SET OK a x; GET OK, 1",
        "SET OK a x; SET NO a y; GET OK a y, 1",
        "SET OK a x; SET INFO a y; GET OK a x+y, 1",
        "SET INFO a x; GET OK a x a x, 1",
        "SET OK a x; SET OK a absent; GET OK; GET OK a x, 1",
        "CHANGES OK M1, 1"
    })
    void findsWhatIsLostRepeatedOrHalfDone(String steps, int violations) {
        List<Event> history = new ArrayList<>();
        for (String step : steps.split("; ", -1)) {
            String[] words = step.split(" ", -1);
            history.add(
                    new Event(
                            10L * history.size(),
                            10L * history.size() + 5,
                            "u0",
                            "u0.jmap",
                            StormCommand.of(
                                    Verb.valueOf("JMAP_" + words[0]),
                                    "",
                                    Arrays.copyOfRange(words, 2, words.length)),
                            Outcome.valueOf(words[1]),
                            List.of()));
        }
        assertEquals(violations, Checker.check(history, Duration.ZERO).total());
    }
}
