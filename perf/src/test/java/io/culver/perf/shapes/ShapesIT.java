package io.culver.perf.shapes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.culver.perf.server.CulverBuild;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No input costs out of proportion. This judges ratios of processor times, not times. */
@Proof
class ShapesIT {
    @Test
    void workGrowsAsInputAndOutputDo(@TempDir Path folder)
            throws IOException, InterruptedException {
        Shapes.Result result =
                Shapes.run(
                        CulverBuild.ofClassPath(),
                        folder,
                        Pattern.compile(System.getProperty("shapes", "")).asPredicate(),
                        System.out::println);

        assertEquals(List.of(), result.faults());
        assertNotEquals(0, result.tried());
    }
}
