package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.store.Registry;
import io.culver.model.Octets;
import io.culver.testkit.ManualClock;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UndeclaredSectionTest {
    @Test
    void aSectionWithoutADeclarationCannotBeWritten() {
        try (var site = new SimulatedSite(new ManualClock(), 1)) {
            Registry registry = site.here.guardedAccounts().registry();
            var toy = new Registry.Row("person-toy", "ada", Octets.EMPTY);

            var refusal = assertThrows(IllegalStateException.class, () -> registry.add(toy));

            assertEquals("no topic declares the section person-toy", refusal.getMessage());
            assertEquals(Optional.empty(), registry.find(toy.section(), toy.name()));
        }
    }
}
