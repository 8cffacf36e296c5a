package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script {@code .ci/run}, in a repository of its own whose proofs are scripts. */
@Tag("slow")
class ShardRunsTest {
    private static final String COMMIT =
            "git add -A && git -c user.name=t -c user.email=t@example.org commit -qm change";

    /** Notes its class, and passes unless a file has the name of that. */
    private static final String PROOF =
            """
            #!/bin/sh
            echo "$2" >>target/ran
            echo "$CULVER_CI_SEED" >>target/seeds
            mkdir -p "target/reports/proofs/$2"
            [ ! -f "$2" ] && echo "$CULVER_CI_COMMIT 1" >"target/reports/proofs/$2/passed"
            """;

    @TempDir private Path checkout;

    @BeforeEach
    void checkOut() throws IOException, InterruptedException {
        write(
                ".ci/shards",
                "always 1 m p.Always\n1 5 m p.Short\n1 9 m p.Long\n2 1 m p.Two\n3 1 m p.Three");
        write(".ci/passed", "always never\n1 never\n2 never\n3 never");
        write(".ci/proof", PROOF);
        write(".gitignore", "target");
        write("m/pom.xml", "");
        for (String name : List.of(".ci/programs.sh", ".mvn/jdk.sh", "mvnw")) {
            write(name, "#!/bin/sh");
        }
        for (String name : List.of(".ci/run", ".ci/processes.sh", ".ci/shards.sh")) {
            write(name, Files.readString(SourceTree.here().root().resolve(name)));
        }
        shell(0, "chmod +x mvnw .ci/run .ci/proof && git init -q && " + COMMIT);
    }

    @Test
    void aShardThatPassesGoesToTheEndOfTheQueue() throws IOException, InterruptedException {
        for (String expected : List.of("1", "2", "3", "1")) {
            assertEquals(expected, turn());
            shell(0, ".ci/run " + expected);
        }
        assertEquals("1 " + head(), passed().getLast());
    }

    @Test
    void theTurnMovesOnIfNobodyCommitsTheResults() throws IOException, InterruptedException {
        long first = Long.parseLong(shell(0, "git log -1 --format=%ct").getFirst());
        List<String> turns = new ArrayList<>();
        for (int day = 0; day < 4; day++) {
            write("README.md", "day " + day);
            shell(0, "export GIT_COMMITTER_DATE=@" + (first + day * 86_400L) + "; " + COMMIT);
            turns.add(turn());
        }
        assertEquals(List.of("1", "2", "3", "1"), turns);
    }

    @Test
    void allContinuesAfterAFailureAndResumesAfterItsFix() throws IOException, InterruptedException {
        write("p.Long", "");
        shell(0, COMMIT);
        String broken = head();
        shell(1, ".ci/run all");
        assertEquals(List.of("p.Always", "p.Long", "p.Short", "p.Two", "p.Three"), ran());
        assertEquals(
                List.of("1 never", "always " + broken, "2 " + broken, "3 " + broken), passed());

        shell(0, "rm p.Long && " + COMMIT + " && .ci/run resume");
        assertEquals(List.of("p.Long"), ran());
        assertTrue(passed().contains("1 " + broken + " " + head()), passed().toString());
    }

    @Test
    void neitherAPartOfAShardNorAnUncommittedChangeIsRecorded()
            throws IOException, InterruptedException {
        List<String> before = passed();
        shell(0, ".ci/run Short");
        assertEquals(List.of("p.Short"), ran());
        write("New.java", "");
        shell(0, ".ci/run all");
        assertEquals(before, passed());
    }

    @Test
    void aTerminatedRunLeavesNoServer() throws IOException, InterruptedException {
        write(
                ".ci/proof",
                """
                #!/bin/sh
                (trap '' TERM && exec 8>target/server && flock 8 && { setsid sleep 600 >/dev/null 2>&1 & })
                kill "$CI_RUN_PID"
                exec sleep 600
                """);
        shell(143, ".ci/run Short");
        shell(0, "test -f target/server && flock -w 60 target/server true");
    }

    @Test
    void aProofThatNeedsTheMachineWaitsForAllOthers() throws IOException, InterruptedException {
        write(".ci/shards", "1 9 m p.Ring alone\n1 5 m p.Short\n2 1 m p.Two");
        write(".ci/passed", "1 never\n2 never");
        write("p.Two", "");
        shell(0, COMMIT);
        shell(1, "CULVER_CI_LANES=3 .ci/run all");
        assertEquals(2, ran().indexOf("p.Ring"));
        assertEquals("1 " + head(), passed().getLast());
    }

    @Test
    void aResumedRunKeepsItsSeedAndTakesNewProofs() throws IOException, InterruptedException {
        write("p.Two", "");
        shell(1, COMMIT + " && .ci/run 2");
        shell(0, "rm p.Two && echo '2 1 m p.New' >>.ci/shards && " + COMMIT + " && .ci/run resume");

        assertEquals(List.of("p.Two", "p.Two", "p.New"), ran());
        assertEquals(1, shell(0, "sort -u target/seeds").size());
        shell(0, ".ci/run 2");
        assertEquals(2, shell(0, "sort -u target/seeds").size());
    }

    @Test
    void refusesWhatItCannotRun() throws IOException, InterruptedException {
        assertEquals(
                ".ci/run: '4' is no shard or class of .ci/shards",
                shell(2, ".ci/run 1 4").getFirst());
        assertEquals(
                List.of(".ci/run: there is no run to resume in this checkout"),
                shell(2, ".ci/run resume"));
        assertLinesMatch(
                List.of(".ci/run: another run uses this checkout; .* end them: [0-9 ]+"),
                shell(2, "mkdir target && flock target/ci.lock .ci/run 1"));
    }

    @ParameterizedTest
    @CsvSource({
        "echo 1 5 m p.Ring alon >>.ci/shards; .ci/run 1, .ci/shards:6:1 5 m p.Ring alon",
        "echo 1 m p.New >>.ci/shards; .ci/run 1, .ci/shards:6:1 m p.New",
        "echo 1 5 n p.New >>.ci/shards; .ci/run 1, the module n",
        "echo 77 never >>.ci/passed; .ci/run 1, see: 77",
        ": >.ci/passed; .ci/run 1, see: 1 2 3 always",
        "CULVER_CI_SEED=12x .ci/run 1, CULVER_CI_SEED is no number",
        "CULVER_CI_LANES=x .ci/run 1, CULVER_CI_LANES is no positive number",
        ".ci/run \"\", is no shard or class"
    })
    void namesATypoBeforeItBuilds(String script, String cause)
            throws IOException, InterruptedException {
        String refusal = shell(2, script).getFirst();
        assertTrue(refusal.contains(cause), refusal);
    }

    private String turn() throws IOException, InterruptedException {
        return shell(0, ". .ci/shards.sh && turn").getFirst();
    }

    private String head() throws IOException, InterruptedException {
        return shell(0, "git rev-parse --short=8 HEAD").getFirst();
    }

    private List<String> passed() throws IOException {
        return Files.readAllLines(checkout.resolve(".ci/passed"));
    }

    private List<String> ran() throws IOException, InterruptedException {
        return shell(0, "cat target/ran && rm target/ran");
    }

    private void write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    private List<String> shell(int status, String script) throws IOException, InterruptedException {
        var shell = new ProcessBuilder("bash", "-c", script);
        shell.environment().put("CULVER_CI_LANES", "1");
        Process process = shell.directory(checkout.toFile()).redirectErrorStream(true).start();
        List<String> lines = process.inputReader().lines().toList();
        assertEquals(status, process.waitFor(), lines::toString);
        return lines;
    }
}
