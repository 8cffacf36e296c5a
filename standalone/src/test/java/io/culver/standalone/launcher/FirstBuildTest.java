package io.culver.standalone.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.DemoPorts;
import io.culver.standalone.config.ConfigFile;
import io.culver.testkit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code culver} in a fresh checkout, with scripts in the place of Maven and Java. */
@Tag("slow")
@Timeout(120)
class FirstBuildTest {
    private static final String FAILS =
            """
            echo '[INFO] Building culver-mail-model 0.4.0             [1/9]'
            echo '[INFO] Building jar: /somewhere/culver-mail-model.jar'
            echo '[INFO] Building culver-proto 0.4.0                  [2/9]'
            echo '[ERROR] no space left'
            exit 1
            """;

    /** Writes the jar, and completes the build once the file "go" exists. */
    private static final String WAITS =
            """
            mkdir -p standalone/target/lib
            echo build >>standalone/target/culver-standalone.jar
            : >standalone/target/lib/culver-proto.jar
            until [ -e go ]; do sleep 0.1; done
            touch standalone/target/built
            """;

    /** Overwrites a jar and a native library in place, as Maven may. */
    private static final String COPIES_THE_SOURCE =
            """
            mkdir -p standalone/target/lib standalone/target/native
            cd standalone/target
            cat ../src/main/source >culver-standalone.jar
            cat ../src/main/source >native/library.so
            touch lib/culver-proto.jar built
            """;

    /** Prints its jar and its native library. Given "wait", does so again when its input ends. */
    private static final String PRINTS_ITS_FILES =
            """
            for word in "$@"; do
                case $word in
                    *.jar) jar=$word ;;
                    -Djava.library.path=*) natives=${word#*=} ;;
                esac
            done
            echo $(cat "$jar" "$natives/library.so")
            [ "$word" != wait ] || { cat; echo $(cat "$jar" "$natives/library.so"); }
            """;

    @TempDir private Path checkout;

    @BeforeEach
    void checkOut() throws IOException {
        for (String name :
                List.of(
                        "culver",
                        ".mvn/jdk.sh",
                        ".mvn/build.sh",
                        "perf/launch",
                        "deploy/archive/launch.sh",
                        "standalone/src/main/java/io/culver/standalone/DemoPorts.java",
                        "standalone/src/main/java/io/culver/standalone/package-info.java")) {
            Path copy = checkout.resolve(name);
            Files.createDirectories(copy.getParent());
            Files.copy(Path.of("..", name), copy, StandardCopyOption.COPY_ATTRIBUTES);
            Files.setLastModifiedTime(copy, FileTime.fromMillis(0));
        }
        script("mvnw", FAILS);
        script("jdk/bin/java", "echo started");
        script("jdk/bin/javac", "");
        Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
    }

    @Test
    void namesEachModuleAndThenTheError() throws IOException, InterruptedException {
        assertEquals(
                List.of(
                        "culver: building (once, about two minutes)",
                        "culver: [1/9] culver-mail-model",
                        "culver: [2/9] culver-proto",
                        "[ERROR] no space left",
                        "culver: the build failed; its output is above"),
                output(culver("--help").start(), 1));
    }

    @Test
    void reportsAPortInUseBeforeItBuilds() throws IOException, InterruptedException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            ProcessBuilder demo = culver("demo", "--port=0", "--tls-port", "" + port);
            demo.environment().put("CULVER_JAVA_HOME", System.getProperty("java.home"));
            String output = output(demo.start(), 1).toString();
            assertTrue(
                    output.contains(
                            port + ": Address already in use; give another port by --tls-port"),
                    output);
            assertFalse(output.contains("building"), output);
        }
    }

    @Test
    void aProgramOfPerfGetsItsLibrariesAfterTheBuild() throws IOException, InterruptedException {
        script(
                "mvnw",
                "mkdir -p faults/target/lib; cd faults/target; touch culver-faults.jar lib/culver-perf.jar built");
        script("culver", "");
        script("jdk/bin/java", "echo \"$@\"");
        ProcessBuilder launch =
                culver().command(checkout.resolve("perf/launch").toString(), "faults", "Main");

        String arguments = output(launch.start(), 0).getLast();

        assertTrue(arguments.matches(".*/target/builds/faults-[0-9-]+/lib/\\* Main .*"), arguments);
    }

    @Test
    void aRunningProgramKeepsItsFilesThroughBuildsAndCleans() throws Exception {
        script("mvnw", COPIES_THE_SOURCE);
        script("jdk/bin/java", PRINTS_ITS_FILES);
        edit("one");
        Process running = culver("wait").start();
        assertTrue(running.inputReader().lines().anyMatch("one one"::equals));

        edit("two");
        assertEquals("two two", output(culver("--help").start(), 0).getLast());
        FileUtils.deleteDirectory(checkout.resolve("standalone/target").toFile());
        assertEquals(List.of("two two"), output(culver("--help").start(), 0));
        assertEquals(2, copies());

        running.getOutputStream().close();
        assertEquals(List.of("one one"), output(running, 0));
        edit("three");
        assertEquals("three three", output(culver("--help").start(), 0).getLast());
        assertEquals(1, copies());
    }

    @Test
    void anEqualBuildKeepsTheRecordForFastStarts() throws Exception {
        script("mvnw", COPIES_THE_SOURCE);
        edit("one");
        assertEquals("started", output(culver("--help").start(), 0).getLast());
        Path builds = checkout.resolve("target/builds");
        String copy = Files.readString(builds.resolve("standalone")).strip();
        Path record = Files.createFile(builds.resolve(copy).resolve("culver.aot"));

        edit("one");

        assertEquals(
                List.of("culver: building what is new or has changed", "started"),
                output(culver("--help").start(), 0));
        assertTrue(Files.exists(record));
    }

    @Test
    void takesWhatMavenHasBuiltAndNoticesADeletedSource() throws Exception {
        script("mvnw", COPIES_THE_SOURCE);
        edit("one");
        var maven = new ProcessBuilder("./mvnw").directory(checkout.toFile());
        assertEquals(List.of(), output(maven.start(), 0));
        assertEquals(List.of("started"), output(culver("--help").start(), 0));

        ageTheBuild();
        Files.delete(
                checkout.resolve("standalone/src/main/java/io/culver/standalone/DemoPorts.java"));

        assertEquals(2, output(culver("--help").start(), 0).size());
    }

    @Test
    void knowsTheDefaultPorts() {
        DemoPorts.DEFAULTS.forEach((option, value) ->
                assertEquals(
                        String.valueOf(
                                ConfigFile.defaults().get(option.replace("--", "culver.imap."))),
                        value));
    }

    @Test
    void saysThatABuildWasInterruptedAndDiscardsWhatItLeft() throws Exception {
        Process first = beginBuild();

        assertTrue(first.toHandle().destroy());

        assertEquals(
                "culver: the build was interrupted; run the command again",
                output(first, 143).getLast());
        assertNextRunBuildsAnew();
    }

    @Test
    void discardsWhatABuildLeftThatWasKilled() throws Exception {
        Process first = beginBuild();
        List<ProcessHandle> maven = first.descendants().toList();

        first.destroyForcibly().waitFor();
        maven.forEach(ProcessHandle::destroyForcibly);

        assertNextRunBuildsAnew();
    }

    @Test
    void aSecondRunWaitsForTheBuildOfTheFirst() throws Exception {
        Process first = beginBuild();

        Process second = culver("--help").start();

        assertEquals(
                "culver: waiting for another build of this checkout",
                second.inputReader().readLine());
        Files.createFile(checkout.resolve("go"));
        assertEquals("started", output(first, 0).getLast());
        assertEquals(List.of("started"), output(second, 0));
        assertEquals(List.of("build"), Files.readAllLines(jar()));
    }

    @Test
    void saysThatTheCheckoutIsReadOnly() throws IOException, InterruptedException {
        ProcessBuilder culver = culver("--help");
        if (System.getProperty("user.name").equals("root")) { // who may write anywhere
            culver.command().addAll(0, List.of("setpriv", "--reuid=65534"));
        }
        Files.setPosixFilePermissions(checkout, PosixFilePermissions.fromString("r-xr-xr-x"));

        assertEquals(
                List.of(
                        "culver: cannot build, because %s is read-only;"
                                        .formatted(checkout.toRealPath())
                                + " copy the checkout to a directory of your own"),
                output(culver.start(), 1));
    }

    @Test
    void saysWhichJdkItNeeds() throws IOException, InterruptedException {
        script("mvnw", WAITS);
        Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"17.0.15\"\n");
        // Without the usual folders, where this machine has its JDK 25.
        Path search = checkout.resolve(".mvn/jdk.sh");
        Files.writeString(
                search, Files.readString(search).replaceAll("(?s)/usr/lib/jvm.*?; do", "; do"));
        ProcessBuilder culver = culver("--help");
        culver.environment().remove("JAVA_HOME");
        culver.environment().merge("PATH", checkout + "/jdk/bin:", (path, bin) -> bin + path);

        assertEquals(
                List.of(
                        "culver: no JDK 25 found. Install one (for example Eclipse Temurin 25) or"
                                + " set CULVER_JAVA_HOME to it"),
                output(culver.start(), 1));
    }

    private Process beginBuild() throws IOException {
        script("mvnw", WAITS);
        Process culver = culver("--help").start();
        Eventually.eventually(() -> jar().toFile().length() > 0);
        return culver;
    }

    private void assertNextRunBuildsAnew() throws IOException, InterruptedException {
        Files.createFile(checkout.resolve("go"));
        assertEquals("started", output(culver("--help").start(), 0).getLast());
        assertEquals(List.of("build"), Files.readAllLines(jar()));
        assertEquals(List.of("started"), output(culver("--help").start(), 0));
    }

    private void edit(String source) throws IOException {
        ageTheBuild();
        Files.writeString(checkout.resolve("standalone/src/main/source"), source + "\n");
    }

    /** Makes all files equally old, so that the next change is newer on any file system. */
    private void ageTheBuild() throws IOException {
        try (Stream<Path> files = Files.walk(checkout)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.fromMillis(0));
            }
        }
    }

    private long copies() throws IOException {
        try (Stream<Path> files = Files.list(checkout.resolve("target/builds"))) {
            return files.filter(Files::isDirectory).count();
        }
    }

    private Path jar() {
        return checkout.resolve("standalone/target/culver-standalone.jar");
    }

    private void script(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private ProcessBuilder culver(String... arguments) {
        List<String> command = new ArrayList<>(List.of(checkout.resolve("culver").toString()));
        command.addAll(List.of(arguments));
        var launcher = new ProcessBuilder(command).redirectErrorStream(true);
        launcher.environment().put("CULVER_JAVA_HOME", checkout.resolve("jdk").toString());
        return launcher;
    }

    /** The remaining lines of a process, without the dots at their ends. */
    private static List<String> output(Process process, int status) throws InterruptedException {
        List<String> lines =
                process.inputReader().lines().map(it -> it.replaceAll("[ .]+$", "")).toList();
        assertEquals(status, process.waitFor(), lines::toString);
        return lines;
    }
}
