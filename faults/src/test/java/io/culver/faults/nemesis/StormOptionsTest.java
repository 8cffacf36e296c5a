package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StormOptionsTest {
    private static StormOptions parse(String... arguments) {
        return StormOptions.parse(List.of(arguments), 1);
    }

    @Test
    void rejectsImpossibleFaultsWithTheirRequirement() {
        var refusal =
                assertThrows(
                        IllegalArgumentException.class,
                        () -> parse("--cassandra", "1", "--faults", "F4,F5"));
        assertEquals("F5 needs --cassandra 2 or more", refusal.getMessage());
    }

    @Test
    void omitsImpossibleFaultsByDefault() {
        List<Fault> faults = parse("--cassandra", "0").faults();
        assertTrue(faults.contains(Fault.F1));
        assertFalse(faults.contains(Fault.F2));
    }

    @Test
    void changesTheRingOnlyIfThatIsNamed() {
        assertFalse(parse().faults().contains(Fault.F45));
        var options = parse("--small", "--once", "--faults", "F45");
        assertEquals(List.of(Fault.F45), options.faults());
        assertEquals(ClusterSetting.SMALL, options.cluster());
        assertTrue(options.isOnce());
    }

    @Test
    void acceptsAStormWithoutFaults() {
        assertEquals(List.of(), parse("--faults", "none").faults());
    }

    @Test
    void theCommandOmitsSeedAndPassword() {
        var options =
                parse(
                        "--seed",
                        "7",
                        "--users",
                        "8",
                        "--password",
                        "secret",
                        "--tls",
                        "--faults",
                        "none");
        assertEquals("faults/storm --users 8 --tls --faults none", options.command());
    }
}
