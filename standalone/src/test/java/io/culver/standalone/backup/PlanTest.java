package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** The order of a backup's snapshots. */
class PlanTest {
    @Test
    void aMetaThatIsSlimmedMeanwhileIsInOneOfItsTables() {
        assertTrue(Plan.step("slim_meta") > Plan.step("message_meta"));
    }
}
