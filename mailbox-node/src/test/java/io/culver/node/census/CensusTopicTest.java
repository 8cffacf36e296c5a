package io.culver.node.census;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.node.admin.account.TestNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CensusTopicTest {
    @Test
    void oneLineAddsARoundAnOperationAndAMetric(@TempDir Path data) throws IOException {
        try (var test = new TestNode(data)) {
            test.add("ada");
            test.accounts().setDisabled(test.add("bob"), true);

            test.node.add(CensusTopic.COMMANDS, CensusTopic.of(test.core()));
            test.node.start();

            MeterRegistry meters = test.core().node().meters();
            eventually(() -> meters.timer("culver_round_seconds", "round", "census").count() == 1);
            assertEquals(1, meters.get("census_disabled_accounts").gauge().value());
            assertEquals(new ShowCensus.Shown(1), test.administrator("boss").run(new ShowCensus()));
        }
    }
}
