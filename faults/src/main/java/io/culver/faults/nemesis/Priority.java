package io.culver.faults.nemesis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Raises the priority of a process while it starts. In production it would start on a machine of
 * its own; here it would wait for over a minute behind hundreds of threads of the storm, and no
 * other fault could be injected meanwhile. Needs root; without it, nothing changes.
 */
final class Priority {
    private static final String FIRST = "-2";
    private static final String URGENT = "-10";
    private static final String USUAL = "0";
    private static final int ROUNDS = 10;

    /** The index of {@code nice} in {@code proc(5)}, counted from the field after the name. */
    private static final int NICE = 16;

    private Priority() {}

    /** Gives the process precedence. Threads that it starts later inherit the priority. */
    static void first(long process) throws IOException, InterruptedException {
        set(FIRST, process);
    }

    /**
     * As {@link #first}, for a start that is a minute's work, most of it on one thread. With less
     * precedence, that thread gets a seventh of a core on a small machine.
     */
    static void urgent(long process) throws IOException, InterruptedException {
        set(URGENT, process);
    }

    /** Returns the process and all its threads to the normal priority. */
    static void usual(long process) throws IOException, InterruptedException {
        set(USUAL, process);
    }

    /**
     * Repeats until every thread has the priority: a thread that starts meanwhile inherits the old
     * one.
     */
    private static void set(String priority, long process)
            throws IOException, InterruptedException {
        List<String> others = Requirement.isRoot() ? others(priority, process) : List.of();
        for (int round = 0; round < ROUNDS && !others.isEmpty(); round++) {
            List<String> command = new ArrayList<>(List.of("renice", "-n", priority, "-p"));
            command.addAll(others);
            // threads may end at any time, and renice reports an error for each
            var _ =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor();
            others = others(priority, process);
        }
    }

    /** The threads of the process that have another priority. */
    private static List<String> others(String priority, long process) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process), "task"))) {
            return threads.filter(it -> !priorityOf(it).equals(priority))
                    .map(it -> it.getFileName().toString())
                    .toList();
        }
    }

    /** Reads the priority from {@code proc(5)}, after the name, which may contain spaces. */
    private static String priorityOf(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICE];
        } catch (IOException _) {
            return "";
        }
    }
}
