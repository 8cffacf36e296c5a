package io.culver.standalone.operator;

import java.io.IOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Runs the stories of mutants. It replaces loaded classes, so it shares no process with other
 * tests.
 */
public final class MutantRuns {
    /** A mutant's answers never become equal, so this is waited out. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static @Nullable Instrumentation classes;

    private MutantRuns() {}

    /** The process writes the outcome of each mutant to a file with its name. */
    static Process start(Path folder, List<HoldMutant> mutants) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", MutantRuns.class.getName());
        manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
        Path agent = folder.resolve("agent.jar");
        new JarOutputStream(Files.newOutputStream(agent), manifest).close();
        List<String> command =
                new ArrayList<>(
                        List.of(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-javaagent:" + agent,
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-XX:ReservedCodeCacheSize=200m",
                                "-cp",
                                System.getProperty("java.class.path"),
                                MutantRuns.class.getName(),
                                folder.toString()));
        mutants.forEach(it -> command.add(it.name()));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    public static void premain(String options, Instrumentation instrumentation) {
        classes = instrumentation;
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        for (String name : List.of(arguments).subList(1, arguments.length)) {
            HoldMutant mutant = HoldMutant.valueOf(name);
            for (Mutation it : mutant.mutations) {
                replace(it, it.mutated());
            }
            Files.writeString(
                    folder.resolve(name), outcome(mutant, folder.resolve(name + "-sites")));
            for (Mutation it : mutant.mutations) {
                replace(it, it.original());
            }
        }
        System.exit(0);
    }

    private static void replace(Mutation mutation, byte[] compiled) throws Exception {
        Objects.requireNonNull(classes)
                .redefineClasses(new ClassDefinition(mutation.target(), compiled));
    }

    private static String outcome(HoldMutant mutant, Path folder) throws IOException {
        try {
            return "it has passed " + HoldSimulation.run(0, mutant.story.steps(), PATIENCE, folder);
        } catch (AssertionError caught) {
            return String.valueOf(caught.getMessage());
        }
    }
}
