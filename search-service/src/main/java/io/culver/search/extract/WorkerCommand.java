package io.culver.search.extract;

import io.culver.search.limits.SearchLimits;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a worker process with this process's Java and class path. The worker has a small heap, no
 * environment variables but its locale, and a directory of its own. Its error output is discarded.
 */
final class WorkerCommand {
    private WorkerCommand() {}

    /**
     * @param isOptimized whether it uses the optimizing compiler, which halves the time for a
     *     document after half a minute of compiling
     */
    static Process start(WorkerSettings settings, Path directory, boolean isOptimized)
            throws IOException {
        // In a file, because the class path of 200 jars is too long for some systems' command
        // lines.
        Path arguments =
                Files.writeString(directory.resolve("arguments"), arguments(settings, isOptimized));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder =
                new ProcessBuilder(
                                java,
                                "@" + arguments.getFileName(),
                                settings.main(),
                                Integer.toString(SearchLimits.ATTACHMENT_CHARS))
                        .directory(directory.toFile())
                        .redirectError(Redirect.DISCARD);
        builder.environment().clear();
        // Without a locale, Java reads the names of files as ASCII, and misses its own classes.
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder.start();
    }

    private static String arguments(WorkerSettings settings, boolean isOptimized) {
        List<String> options =
                List.of(
                        "-Xms32m", // otherwise larger machines start with more
                        "-Xmx" + settings.heap().octets(),
                        "-Xss2m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:MaxMetaspaceSize=128m",
                        "-XX:MaxDirectMemorySize=16m",
                        "-XX:ReservedCodeCacheSize=64m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=" + (isOptimized ? 4 : 1),
                        "-XX:+DisableAttachMechanism",
                        "-XX:-UsePerfData",
                        "-XX:-CreateCoredumpOnCrash",
                        "-XX:ErrorFile=/dev/null",
                        "-Djava.awt.headless=true",
                        // Parsers format the numbers and dates of spreadsheets. The root locale
                        // would shorten the names of months.
                        "-Duser.language=en",
                        "-Duser.country=",
                        "-Duser.timezone=UTC",
                        "-Djava.io.tmpdir=.",
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        "-Djavax.xml.accessExternalDTD=",
                        "-Djavax.xml.accessExternalSchema=",
                        "-Djavax.xml.accessExternalStylesheet=",
                        "-cp",
                        absolute(System.getProperty("java.class.path")));
        var text = new StringBuilder();
        options.forEach(option -> text.append(quoted(option)).append('\n'));
        return text.toString();
    }

    /** The same class path for a process with another working directory. */
    static String absolute(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Quotes an option for the argument file of the Java launcher. */
    private static String quoted(String option) {
        return "\"" + option.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
