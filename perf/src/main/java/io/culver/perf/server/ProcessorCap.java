package io.culver.perf.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A control group, of version 1 or 2, that limits one process's processor time. Needs root. */
public final class ProcessorCap implements AutoCloseable {
    private static final Path VERSION_2 = Path.of("/sys/fs/cgroup");
    private static final Path VERSION_1 = VERSION_2.resolve("cpu");

    /** A fifth of the usual period, as a process that has used its share waits for the next. */
    private static final long PERIOD_MICROS = 20_000;

    private final Path group;

    private ProcessorCap(Path group) {
        this.group = group;
    }

    /** Whether this user can limit processes. */
    public static boolean isPossible() {
        try {
            create(ProcessHandle.current().pid(), 1).close();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    static ProcessorCap of(long pid, double cores) throws IOException {
        ProcessorCap cap = create(pid, cores);
        cap.write("cgroup.procs", Long.toString(pid));
        return cap;
    }

    private static ProcessorCap create(long pid, double cores) throws IOException {
        boolean isVersion1 = Files.exists(VERSION_1.resolve("cpu.cfs_quota_us"));
        Path root = isVersion1 ? VERSION_1 : VERSION_2;
        var cap = new ProcessorCap(Files.createDirectory(root.resolve("culver-scale-" + pid)));
        long quota = Math.round(cores * PERIOD_MICROS);
        if (isVersion1) {
            cap.write("cpu.cfs_period_us", Long.toString(PERIOD_MICROS));
            cap.write("cpu.cfs_quota_us", Long.toString(quota));
        } else {
            cap.write("cpu.max", quota + " " + PERIOD_MICROS);
        }
        return cap;
    }

    /** Removes the group if the kernel refuses the value. */
    private void write(String file, String value) throws IOException {
        try {
            Files.writeString(group.resolve(file), value, StandardOpenOption.WRITE);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Removes the group. Its process must have exited. */
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(group);
    }
}
