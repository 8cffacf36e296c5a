package io.culver.standalone.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The jars that the program is shipped with: its own, and those that its manifest names. */
@Execution(ExecutionMode.CONCURRENT)
class DistributionIT {
    private static final Path TARGET = Path.of("target");

    /** Test tools, and second copies of libraries under other package names. */
    private static final Pattern UNWANTED =
            Pattern.compile(
                    "lib/(culver-testkit|junit|opentest4j|apiguardian|archunit|testcontainers"
                            + "|grpc-netty-shaded).*");

    private static List<String> libraries() throws IOException {
        try (var jar = new JarFile(TARGET.resolve("culver-standalone.jar").toFile())) {
            String classPath =
                    jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return List.of(classPath.split(" "));
        }
    }

    @Test
    void hasAllLibraries() throws IOException {
        List<String> libraries = libraries();
        assertTrue(libraries.size() > 100, libraries::toString);
        assertEquals(
                List.of(),
                libraries.stream().filter(it -> !Files.exists(TARGET.resolve(it))).toList());
    }

    @Test
    void hasNoTestTools() throws IOException {
        assertEquals(
                List.of(),
                libraries().stream().filter(it -> UNWANTED.matcher(it).matches()).toList());
    }

    /** The record of a training run has no older classes, and commands would start later. */
    @Test
    void hasPicocliInTheFormatOfJava8() throws IOException {
        String name =
                libraries().stream()
                        .filter(it -> it.contains("/picocli-"))
                        .findFirst()
                        .orElseThrow();
        try (var jar = new JarFile(TARGET.resolve(name).toFile());
                var content =
                        new DataInputStream(
                                jar.getInputStream(jar.getEntry("picocli/CommandLine.class")))) {
            content.skipNBytes(6);
            assertEquals(52, content.readUnsignedShort());
        }
    }
}
