package io.culver.search.extract;

import io.culver.search.extract.sandbox.Confinement;
import io.culver.search.extract.sandbox.SandboxMain;
import io.culver.search.limits.SearchLimits;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a worker process with this process's Java and class path, in a sandbox. The worker has a
 * small heap, no environment variables but its locale, and a directory of its own. Its error output
 * is discarded.
 */
final class WorkerCommand {
    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));
    private static final String JAVA = JAVA_HOME.resolve("bin", "java").toString();
    private static final String CLASS_PATH = absolute(System.getProperty("java.class.path"));

    /** For the JVMs of both the sandbox and the worker. */
    private static final List<String> SMALL_AND_SILENT =
            List.of(
                    "-XX:+UseSerialGC",
                    "-XX:+DisableAttachMechanism",
                    "-XX:-UsePerfData",
                    "-XX:-CreateCoredumpOnCrash",
                    "-XX:ErrorFile=/dev/null",
                    "-Xlog:disable"); // warnings would get among the responses

    private WorkerCommand() {}

    /**
     * @param isOptimized whether it uses the optimizing compiler, which halves the time for a
     *     document after half a minute of compiling
     */
    static Process start(
            WorkerSettings settings, Confinement confinement, Path directory, boolean isOptimized)
            throws IOException {
        List<String> command = new ArrayList<>();
        if (confinement != Confinement.NONE) {
            List<String> readable =
                    JavaFiles.of(JAVA_HOME, CLASS_PATH).stream().map(Path::toString).toList();
            command.addAll(sandbox(confinement));
            command.add(Files.write(directory.resolve("readable"), readable).toString());
        }
        // In a file, because the class path of 200 jars is too long for some systems' command
        // lines.
        Path arguments =
                Files.writeString(directory.resolve("arguments"), arguments(settings, isOptimized));
        command.add(JAVA);
        command.addAll(SMALL_AND_SILENT);
        command.add("@" + arguments.getFileName());
        command.add(settings.main());
        command.add(Integer.toString(SearchLimits.ATTACHMENT_CHARS));
        return builder(command)
                .directory(directory.toFile())
                .redirectError(Redirect.DISCARD)
                .start();
    }

    /** Starts a sandbox that only confines itself, and exits. */
    static Process startTrial(Confinement confinement) throws IOException {
        // This process may be in a directory that its user cannot enter.
        return builder(sandbox(confinement))
                .directory(JAVA_HOME.toFile())
                .redirectErrorStream(true)
                .start();
    }

    private static ProcessBuilder builder(List<String> command) {
        var builder = new ProcessBuilder(command);
        builder.environment().clear();
        // Without a locale, Java reads the names of files as ASCII, and misses its own classes.
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder;
    }

    private static List<String> sandbox(Confinement confinement) {
        URL classes = SandboxMain.class.getProtectionDomain().getCodeSource().getLocation();
        List<String> command = new ArrayList<>(List.of(JAVA));
        command.addAll(SMALL_AND_SILENT);
        command.addAll(
                List.of(
                        "-Xmx32m",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        Path.of(URI.create(classes.toString())).toString(),
                        SandboxMain.class.getName(),
                        confinement.name()));
        return command;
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
                        // The sandbox hides a container's limits.
                        "-XX:ActiveProcessorCount=" + Runtime.getRuntime().availableProcessors(),
                        "-XX:TieredStopAtLevel=" + (isOptimized ? 4 : 1),
                        "-Djava.awt.headless=true",
                        // Parsers format the numbers and dates of spreadsheets. The root locale
                        // would shorten the names of months.
                        "-Duser.language=en",
                        "-Duser.country=",
                        "-Duser.timezone=UTC",
                        "-Djava.io.tmpdir=.",
                        "-Duser.home=.", // PDFBox writes a list of fonts there
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        "-Djavax.xml.accessExternalDTD=",
                        "-Djavax.xml.accessExternalSchema=",
                        "-Djavax.xml.accessExternalStylesheet=",
                        "-cp",
                        CLASS_PATH);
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
