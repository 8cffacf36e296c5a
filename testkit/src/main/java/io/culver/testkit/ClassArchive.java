package io.culver.testkit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts Culver from a JVM class archive (JEP 483), which halves the time of a start. The tests of
 * all modules share one archive until a jar changes.
 */
public final class ClassArchive {
    private static final String MAIN = "io.culver.standalone.Culver";

    /** Processes that use the archive need the options with which it was made. */
    private static final List<String> FIXED_OPTIONS =
            List.of(
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-XX:+UseCompactObjectHeaders",
                    "-Dio.netty.jfr.enabled=false");

    private ClassArchive() {}

    /** The command that runs Culver, without arguments. Makes the archive if it is missing. */
    public static List<String> command(List<String> jvmOptions) {
        try {
            return command("-XX:AOTCache=" + archive(), jvmOptions);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> command(String archiveOption, List<String> jvmOptions) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add(archiveOption);
        command.addAll(FIXED_OPTIONS);
        command.add("-Djava.library.path=" + program().resolveSibling("native"));
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", classPath(), MAIN));
        return command;
    }

    /** The jars of this JVM. Archives do not support directories. */
    private static Stream<String> ownJars() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.endsWith(".jar"));
    }

    /** Culver's jar. */
    public static Path program() {
        Optional<String> jar =
                ownJars().filter(it -> it.matches(".*culver-standalone[-.0-9]*jar")).findFirst();
        if (jar.isEmpty()) {
            throw new IllegalStateException(
                    "Culver's jar is not on the class path; only integration tests have it");
        }
        return Path.of(jar.get()).toAbsolutePath().normalize();
    }

    /** Maven's jar names its libraries in {@code lib}. A tool's copy of it lies among them. */
    private static boolean hasOwnLibraries() {
        return Files.isDirectory(program().resolveSibling("lib"));
    }

    public static String classPath() {
        return hasOwnLibraries()
                ? program().toString()
                : ownJars().collect(Collectors.joining(File.pathSeparator));
    }

    /** The file's lock excludes other JVMs, but no threads of this one. */
    private static synchronized Path archive() throws IOException {
        Path home = Files.createDirectories(program().resolveSibling("class-archive"));
        Path archive = home.resolve("culver.aot");
        Path madeOf = home.resolve("made-of");
        try (var lock = FileChannel.open(home.resolve("lock"), CREATE, WRITE);
                var _ = lock.lock()) {
            String inputs = inputs();
            if (Files.notExists(madeOf) || !Files.readString(madeOf).equals(inputs)) {
                Files.deleteIfExists(madeOf);
                Files.deleteIfExists(archive); // not overwritten: running processes have mapped it
                make(archive, Files.createTempDirectory(home, "data"));
                Files.writeString(madeOf, inputs);
            }
        }
        return archive;
    }

    /** What the JVM compares before it uses an archive. */
    private static String inputs() throws IOException {
        Path libraries = program().resolveSibling(hasOwnLibraries() ? "lib" : ".");
        try (Stream<Path> files = Files.list(libraries)) {
            return Stream.concat(Stream.of(program()), files.sorted())
                    .map(Path::toFile)
                    .filter(File::isFile)
                    .map(jar -> jar + " " + jar.length() + " " + jar.lastModified())
                    .collect(
                            Collectors.joining(
                                    "\n", Runtime.version() + " " + FIXED_OPTIONS + "\n", "\n"));
        }
    }

    /** The JVM writes the archive when the server ends, and only then closes its output. */
    private static void make(Path archive, Path data) throws IOException {
        List<String> command = command("-XX:AOTCacheOutput=" + archive, BriefJvm.OPTIONS);
        command.addAll(List.of("demo", "--data=" + data, "--port=0", "--tls-port=0"));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> output = new ArrayList<>();
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.add(line);
                if (line.equals("ready")) {
                    var _ = process.toHandle().destroy(); // Process.destroy would close the output
                }
            }
        } finally {
            process.destroyForcibly();
        }
        if (!output.contains("ready") || Files.notExists(archive)) {
            throw new IOException("No class archive was made:\n" + String.join("\n", output));
        }
    }
}
