package io.culver.perf.server;

import io.culver.testkit.BriefJvm;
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
        List<String> options = new ArrayList<>(BriefJvm.OPTIONS);
        options.add("-XX:+ExitOnOutOfMemoryError");
        return new CulverBuild(ClassArchive.command(options), "JDK_JAVA_OPTIONS");
    }
}
