package io.culver.node.feature.jmap.send;

import io.culver.testkit.fuzz.FuzzSeeds;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Runs the targets on their seeds and on mutations of them. */
class FuzzSeedsTest {
    private static final int MUTATIONS = 300;

    @Test
    void readsAnyHeader() throws IOException {
        FuzzSeeds.run("outgoing-header", MUTATIONS, OutgoingHeaderFuzz::fuzzerTestOneInput);
    }
}
