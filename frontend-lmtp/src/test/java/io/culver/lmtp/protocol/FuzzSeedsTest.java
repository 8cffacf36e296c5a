package io.culver.lmtp.protocol;

import io.culver.testkit.fuzz.FuzzSeeds;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Runs the targets on their seeds and on mutations of them. */
class FuzzSeedsTest {
    private static final int MUTATIONS = 300;

    @Test
    void readsAnyCommand() throws IOException {
        FuzzSeeds.run("commands", MUTATIONS, CommandFuzz::fuzzerTestOneInput);
    }

    @Test
    void readsAnyScript() throws IOException {
        FuzzSeeds.run("scripts", MUTATIONS, ScriptFuzz::fuzzerTestOneInput);
    }
}
