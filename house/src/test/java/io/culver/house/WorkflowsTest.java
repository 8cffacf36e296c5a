package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What GitHub's workflows must keep, as no test can run them. */
class WorkflowsTest {
    private static final Pattern JOB = Pattern.compile("(?m)^(?=  [\\w-]+:$)");
    private static final Pattern NEEDS = Pattern.compile("(?m)^    needs: ");

    /** A job with such a condition also runs after the failure of one that it needs. */
    private static final Pattern AFTER_FAILURE =
            Pattern.compile("(?m)^    if: .*(always|failure|cancelled)\\(\\)");

    /** Needs form no circle. So if only CI needs nothing, all other jobs wait for it. */
    @Test
    void aReleaseWaitsForCi() throws IOException {
        String release = workflow("release.yml");
        String jobs = release.substring(release.indexOf("\njobs:\n")).replace("\njobs:\n", "");
        List<String> first =
                JOB.splitAsStream(jobs).filter(job -> !NEEDS.matcher(job).find()).toList();

        assertEquals(1, first.size(), first::toString);
        assertTrue(first.getFirst().contains("uses: ./.github/workflows/ci.yml"), first::toString);
        assertFalse(AFTER_FAILURE.matcher(jobs).find());
    }

    @Test
    void ciTakesItsJobsFromTheScripts() throws IOException {
        String ci = workflow("ci.yml");
        for (String call : List.of("$(.ci/jobs)", "needs.plan.outputs.jobs", "run: .ci/docker")) {
            assertTrue(ci.contains(call), call);
        }
    }

    private static String workflow(String name) throws IOException {
        return Files.readString(SourceTree.here().root().resolve(".github/workflows/" + name));
    }
}
