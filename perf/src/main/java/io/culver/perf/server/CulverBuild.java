package io.culver.perf.server;

import io.culver.standalone.Culver;
import io.culver.testkit.ClassArchive;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * How a version of Culver is started.
 *
 * @param command the words before {@code serve}
 * @param optionsVariable the environment variable that has options for the JVM
 */
public record CulverBuild(List<String> command, String optionsVariable) {
    public CulverBuild {
        command = List.copyOf(command);
    }

    /** The {@code ./culver} of a checkout. */
    public static CulverBuild of(Path checkout) {
        return new CulverBuild(List.of(checkout.resolve("culver").toString()), "CULVER_JAVA_OPTS");
    }

    /** The jars of this JVM, for tests: {@code ./culver} would first train for a minute. */
    public static CulverBuild ofClassPath() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ClassArchive.NATIVE_ACCESS);
        command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-XX:+UseCompactObjectHeaders"));
        command.addAll(List.of("-cp", ClassArchive.CLASS_PATH, Culver.class.getName()));
        return new CulverBuild(command, "JDK_JAVA_OPTIONS");
    }
}
