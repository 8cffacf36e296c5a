package io.culver.search.extract.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The main class of a process that confines itself, and then becomes a worker by execve(2). The
 * worker keeps its process id, pipes and directory. If any step fails, no worker starts.
 */
public final class SandboxMain {
    /** The exit code if the kernel lacks a feature, or a filter forbids it. */
    public static final int REFUSED = 77;

    private static final int PR_SET_NO_NEW_PRIVS = 38;

    /** What the C library and the JVM read of the system, besides libraries. */
    private static final List<String> SYSTEM_FILES =
            List.of(
                    "/etc/ld.so.cache",
                    "/usr/lib/locale",
                    "/dev/random",
                    "/dev/urandom",
                    "/proc/cpuinfo",
                    "/sys/devices/system/cpu");

    private final Kernel kernel = new Kernel(Processor.ofThisProcess().orElseThrow());

    private SandboxMain() {}

    /**
     * Confines this process. With only the first argument, this is a trial, and exits with 0.
     *
     * @param arguments a {@link Confinement}; a file with a line for each path that the worker may
     *     read; and the worker's command
     */
    public static void main(String[] arguments) throws IOException {
        var sandbox = new SandboxMain();
        var confinement = Confinement.valueOf(arguments[0]);
        if (arguments.length == 1) {
            Runtime.getRuntime().halt(sandbox.trial(confinement));
        }
        Path list = Path.of(arguments[1]);
        List<String> readable = Files.readAllLines(list);
        Files.delete(list);
        ExecKey key = sandbox.confine(confinement, readable);
        sandbox.become(List.of(arguments).subList(2, arguments.length), key);
    }

    private int trial(Confinement confinement) throws IOException {
        try {
            var _ = confine(confinement, List.of());
            return 0;
        } catch (Kernel.Failure failure) {
            if (failure.isRefusal()) {
                return REFUSED;
            }
            throw failure;
        }
    }

    private ExecKey confine(Confinement confinement, List<String> readable) throws IOException {
        ExecKey key = ExecKey.random(kernel);
        var filter = new SystemCallFilter(kernel, key);
        kernel.call(SystemCall.PRCTL, PR_SET_NO_NEW_PRIVS, 1);
        if (confinement == Confinement.FULL) {
            restrictFiles(readable);
        }
        filter.enforce();
        return key;
    }

    private void restrictFiles(List<String> readable) throws IOException {
        var landlock = new Landlock(kernel);
        Set<String> paths = libraryDirectories();
        paths.addAll(SYSTEM_FILES);
        paths.addAll(readable);
        for (String path : paths) {
            landlock.allowReading(Path.of(path));
        }
        landlock.allowWriting(Path.of("."));
        landlock.enforce();
    }

    /** Where this JVM has found the system's libraries, which differs among distributions. */
    private static Set<String> libraryDirectories() throws IOException {
        Set<String> directories = new HashSet<>();
        for (String mapping : Files.readAllLines(Path.of("/proc/self/maps"))) {
            int name = mapping.lastIndexOf('/');
            if (name >= 0 && (mapping.endsWith(".so") || mapping.indexOf(".so.", name) > 0)) {
                directories.add(mapping.substring(mapping.indexOf('/'), name + 1));
            }
        }
        return directories;
    }

    private void become(List<String> command, ExecKey key) throws Kernel.Failure {
        List<String> environment = new ArrayList<>();
        for (Map.Entry<String, String> variable : System.getenv().entrySet()) {
            environment.add(String.join("=", variable.getKey(), variable.getValue()));
        }
        kernel.call(
                SystemCall.EXECVE,
                Kernel.string(command.getFirst()),
                Kernel.strings(command),
                Kernel.strings(environment),
                key.first(),
                key.second());
    }
}
