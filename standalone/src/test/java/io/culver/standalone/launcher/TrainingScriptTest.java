package io.culver.standalone.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When {@code launch.sh} makes the training run, with a script in the place of Java. */
@Tag("slow")
@Timeout(120)
class TrainingScriptTest {
    /** As a training run, it writes its priority into both records. As a server, its options. */
    private static final String JAVA =
            """
            #!/bin/sh
            for option in "$@"; do
                case "$option" in
                    -XX:AOTCacheOutput=*) nice >"${option#*=}" ;;
                    -XX:AOTCache=* | serve) echo "${option%%=*}" ;;
                esac
            done
            """;

    @TempDir private Path folder;

    @BeforeEach
    void install() throws IOException {
        assertTrue(Files.writeString(folder.resolve("java"), JAVA).toFile().setExecutable(true));
        Files.setLastModifiedTime(
                Files.createFile(folder.resolve("culver.jar")), FileTime.fromMillis(1000));
    }

    @Test
    void aServerStartsWithoutWaitingForARecord() throws IOException, InterruptedException {
        assertEquals(List.of("serve"), run("launch serve"));
        assertFalse(Files.exists(record()));
    }

    @Test
    void trainsBesideTheServerAtTheLowestPriority() throws IOException, InterruptedException {
        Process server = shell("train_later 1; exec cat").start();
        try {
            Eventually.eventually(() -> Files.exists(record()));
        } finally {
            server.destroy();
        }
        assertEquals(List.of("19"), Files.readAllLines(record()));
        assertEquals(List.of("-XX:AOTCache", "serve"), run("launch serve"));
        Eventually.eventually(() -> !Files.isSymbolicLink(folder.resolve("culver.aot.training")));
    }

    @Test
    void usesNoRecordOfAnEarlierJar() throws IOException, InterruptedException {
        Files.setLastModifiedTime(Files.writeString(record(), "old"), FileTime.fromMillis(0));
        assertEquals(List.of("serve"), run("launch serve"));
    }

    @Test
    void takesOverFromARunThatWasKilled() throws IOException, InterruptedException {
        run("ln -s $$ \"$cache.training\"; echo half >\"$cache.$$.server\"");

        run("train 0");

        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(
                    List.of("culver.aot", "culver.aot.commands", "culver.jar", "java"),
                    files.map(it -> String.valueOf(it.getFileName())).sorted().toList());
        }
    }

    private Path record() {
        return folder.resolve("culver.aot");
    }

    private ProcessBuilder shell(String commands) {
        String variables = "jar=$0/culver.jar cache=$0/culver.aot java=$0/java natives=";
        String script = variables + "; . ../deploy/archive/launch.sh; " + commands;
        return new ProcessBuilder("sh", "-euc", script, folder.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    private List<String> run(String commands) throws IOException, InterruptedException {
        Process shell = shell(commands).start();
        List<String> lines = shell.inputReader().lines().toList();
        assertEquals(0, shell.waitFor());
        return lines;
    }
}
