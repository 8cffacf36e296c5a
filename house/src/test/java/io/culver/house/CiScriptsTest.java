package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The small scripts of {@code .ci}, in a repository of their own whose tools are scripts. */
@Tag("slow")
class CiScriptsTest {
    private static final String CONTAINER =
            "testkit/src/main/java/io/culver/testkit/cassandra/CassandraContainer.java";

    /** Passes, with the log of a proof whose Cassandra was of the kind that a variable names. */
    private static final String PROOF =
            """
            #!/bin/sh
            echo "$3"
            mkdir -p "target/reports/proofs/$2"
            echo "Cassandra for tests: $KIND at /127.0.0.1:9042" >"target/reports/proofs/$2/log"
            """;

    @TempDir private Path checkout;

    @BeforeEach
    void checkOut() throws IOException, InterruptedException {
        for (String name :
                List.of(".ci/docker", ".ci/jobs", ".ci/lint-python", ".ci/shards.sh", CONTAINER)) {
            write(name, Files.readString(SourceTree.here().root().resolve(name)));
        }
        write(".ci/proof", PROOF);
        write("mvnw", "#!/bin/sh");
        write("bin/flake8", "#!/bin/sh\nshift\nprintf '%s\\n' \"$@\" | sort\nexit 1");
        write(".gitignore", "target");
        shell(0, "chmod +x mvnw .ci/* bin/* && git init -q");
    }

    @Test
    void eachPythonFileIsLinted() throws IOException, InterruptedException {
        write("added.py", "");
        write("deleted.py", "");
        shell(0, "git add -A && rm deleted.py");
        write("new folder/new.py", "");
        write("tool", "#!/usr/bin/env python3");
        write("page.md", "Run this:\n#!/usr/bin/env python3");
        write("target/generated.py", "");

        assertEquals(
                List.of("./added.py", "./new folder/new.py", "./tool"),
                shell(123, "PATH=$PWD/bin:$PATH .ci/lint-python"));
    }

    @Test
    void eachShardIsOneJob() throws IOException, InterruptedException {
        write(".ci/shards", "# Shards\nalways 1 bin p.A\n\n1 5 bin p.B\n1 9 bin p.C\n15 1 bin p.D");
        write(".ci/passed", "always never\n1 never\n15 never");

        assertEquals(List.of("[\"tiers\", \"always\", \"1\", \"15\"]"), shell(0, ".ci/jobs"));
    }

    @Test
    void theProofInDockerFailsIfCassandraWasAProcess() throws IOException, InterruptedException {
        String option = "-Dculver.cassandra.image=cassandra:[0-9.]+";

        assertLinesMatch(List.of(option), shell(0, "KIND=Docker .ci/docker"));
        assertLinesMatch(
                List.of(option, ".ci/docker: Cassandra did not run in Docker.*"),
                shell(1, "KIND=process .ci/docker"));
    }

    private void write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    private List<String> shell(int status, String script) throws IOException, InterruptedException {
        var shell = new ProcessBuilder("bash", "-c", script);
        Process process = shell.directory(checkout.toFile()).redirectErrorStream(true).start();
        List<String> lines = process.inputReader().lines().toList();
        assertEquals(status, process.waitFor(), lines::toString);
        return lines;
    }
}
