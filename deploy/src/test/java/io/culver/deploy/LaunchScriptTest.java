package io.culver.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The archive's scripts, with a script in the place of Java. */
@Tag("slow")
class LaunchScriptTest {
    /** As a training run, it writes the records. Otherwise it prints its options. */
    private static final String JAVA =
            """
            #!/bin/sh
            for option in "$@"; do
                case "$option" in
                    -XX:AOTCacheOutput=*) echo classes >"${option#*=}" ;;
                    *) echo "$option" ;;
                esac
            done
            """;

    private static final String SOURCED =
            "jar=app/culver-standalone.jar cache=app/culver.aot java=runtime/bin/java natives=;"
                    + " . app/launch.sh; proc=proc cgroups=cgroups; ";

    @TempDir private Path home;

    @BeforeEach
    void unpack() throws IOException {
        assertTrue(write("runtime/bin/java", JAVA).toFile().setExecutable(true));
        write("bin/culver", Files.readString(Path.of("archive/culver")));
        write("app/launch.sh", Files.readString(Path.of("archive/launch.sh")));
        write("app/culver-standalone.jar", "jar");
        write("app/lib/culver-sieve.jar", "jar");
        write("VERSION", "1");
        write("runtime/release", "25");
    }

    @ParameterizedTest
    @CsvSource({"VERSION", "runtime/release", "app/lib/culver-sieve.jar"})
    void aRecordBelongsToOneBuild(String changed) throws IOException, InterruptedException {
        run("sh bin/culver prepare");
        List<Path> before = records();
        assertTrue(run("sh bin/culver --version").contains("-XX:AOTCache="));

        write(changed, "new");
        assertFalse(run("sh bin/culver --version").contains("-XX:AOTCache="));

        run("sh bin/culver prepare");
        assertNotEquals(before, records());
        assertEquals(before.size(), records().size());
    }

    @Test
    void theRecordsOfEarlierVersionsAreRemovedUnused() throws IOException, InterruptedException {
        Files.writeString(home.resolve("app/culver.aot"), "machine code");
        Files.writeString(home.resolve("app/culver.aot.commands"), "machine code");
        assertFalse(run("sh bin/culver --version").contains("-XX:AOTCache="));
        assertFalse(run("sh bin/culver serve").contains("-XX:AOTCache="));
        assertEquals(List.of(), records());
    }

    @Test
    void theServiceCanReadWhatRootHasPrepared() throws IOException, InterruptedException {
        run("umask 077; sh bin/culver prepare");
        assertFalse(records().isEmpty());
        for (Path it : records()) {
            assertTrue(Files.getPosixFilePermissions(it).contains(PosixFilePermission.OTHERS_READ));
        }
    }

    /** With the real Java, and a small program. */
    @Test
    void aRecordHoldsNoMachineCode() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String program = " -m jdk.jartool/sun.tools.jar.Main --version";
        run(SOURCED + java + " $always -XX:AOTCacheOutput=record" + program);

        String caching = " -XX:+AOTAdapterCaching -XX:+AOTStubCaching -Xlog:aot+codecache+init";
        String log = run(SOURCED + java + " $always -XX:AOTCache=record" + caching + program);
        assertTrue(log.contains("AOT Code Cache is empty"), log);
    }

    @ParameterizedTest
    @CsvSource({
        "0::/, memory.max, 536870912, 512",
        "0::/, memory.max, max, 4096",
        "0::/system.slice/culver.service, system.slice/memory.max, 805306368, 768",
        "4:memory:/docker/1, memory/memory.limit_in_bytes, 536870912, 512",
        "4:memory:/a, memory/a/memory.limit_in_bytes, 9223372036854771712, 4096"
    })
    void findsTheLimitOfMemory(String group, String file, String limit, String mebibytes)
            throws IOException, InterruptedException {
        limit(group, file, limit);
        assertEquals(mebibytes, run(SOURCED + "memory_mebibytes").strip());
    }

    @Test
    void aSmallMachineNeitherTrainsNorOptimizes() throws IOException, InterruptedException {
        limit("0::/", "memory.max", "536870912");
        assertTrue(run(SOURCED + "launch prepare").contains("needs 1.5 GiB"));
        assertEquals(List.of(), records());
        assertTrue(run(SOURCED + "launch serve").contains("-XX:TieredStopAtLevel=1"));

        limit("0::/", "memory.max", "max");
        assertFalse(run(SOURCED + "launch serve").contains("-XX:TieredStopAtLevel=1"));
    }

    /** With the real Java, which refuses to start with two collectors. */
    @ParameterizedTest
    @CsvSource({"'', G1", "-XX:+UseParallelGC, Parallel"})
    void aLimitOfOneCoreKeepsTheCollectorOfANode(String own, String collector)
            throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String options =
                "CULVER_JAVA_OPTS='-XX:ActiveProcessorCount=1 -Xlog:gc " + own + " --version'; ";
        String log =
                run(
                        SOURCED
                                + options
                                + "train_later() { :; }; java="
                                + java
                                + "; launch serve --role=mailbox");
        assertTrue(log.contains("Using " + collector), log);
    }

    private void limit(String group, String file, String limit) throws IOException {
        write("proc/meminfo", "MemTotal:        4194304 kB\n");
        write("proc/self/cgroup", "1:cpu:/\n" + group + "\n");
        write("cgroups/" + file, limit + "\n");
    }

    private List<Path> records() throws IOException {
        try (Stream<Path> all = Files.list(home.resolve("app"))) {
            return all.filter(it -> it.toString().contains(".aot")).sorted().toList();
        }
    }

    /** All builds give their files the same date. */
    private Path write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(0));
    }

    private String run(String script) throws IOException, InterruptedException {
        var command = new ProcessBuilder("sh", "-euc", script).directory(home.toFile());
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
