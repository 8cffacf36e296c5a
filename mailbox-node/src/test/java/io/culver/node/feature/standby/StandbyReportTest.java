package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.frame.api.RecordJson;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A primary reads its standby's report at each start, also the first one after an upgrade. */
class StandbyReportTest {
    @Test
    void readsARowWithoutAMark() {
        String ofRelease07 =
                """
                {"passes":["a"],"time":"2027-01-08T12:00:00Z","leftOut":0,"obeysHolds":true}
                """;
        assertEquals(
                Optional.empty(),
                RecordJson.readResult(SiteRows.StandbyReport.class, ofRelease07).mark());
    }
}
