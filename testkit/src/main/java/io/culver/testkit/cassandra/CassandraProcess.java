package io.culver.testkit.cassandra;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.testkit.ThreadDump;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A Cassandra node as a child process on a JDK 17. Tests can also access its files and the port for
 * other nodes.
 */
public final class CassandraProcess implements CassandraNode {
    private static final Duration STOP_DEADLINE = Duration.ofSeconds(30);

    private final InetSocketAddress contactPoint;
    private final int storagePort;
    private final OptionalInt managementPort;
    private final NodeDirectory directory = NodeDirectory.create();
    private final ProcessBuilder command;
    private final Thread shutdownHook = new Thread(this::killAndDelete, "cassandra-end");

    private @Nullable Process process; // null until first started

    /**
     * @param seeds the nodes by which it finds the cluster; if it is one of them, it starts without
     *     their data
     */
    private CassandraProcess(CassandraRing seeds, String address, NodeSetting setting) {
        contactPoint = new InetSocketAddress(address, seeds.nativePort());
        storagePort = seeds.storagePort();
        managementPort =
                setting.isManaged() ? OptionalInt.of(ReservedPort.next()) : OptionalInt.empty();
        directory.writeConfiguration(
                new CassandraYaml(
                        "culver-" + storagePort,
                        seeds.seeds(),
                        address,
                        address,
                        storagePort,
                        seeds.nativePort(),
                        directory.path().toString(),
                        setting.sync(),
                        setting.settings()));
        List<String> options = new ArrayList<>(setting.options());
        managementPort.ifPresent(port -> options.add("-Dcassandra.jmx.local.port=" + port));
        command = directory.command(Jdk17.home(), options);
        command.environment().putAll(setting.environment());
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /**
     * An empty node that gets its share of the data from these nodes when it is launched.
     *
     * @param address one of loopback that the cluster has never had
     */
    public static CassandraProcess joining(
            List<CassandraProcess> cluster, String address, NodeSetting setting) {
        CassandraProcess any = cluster.getFirst();
        var seeds =
                new CassandraRing(
                        cluster.stream().map(CassandraProcess::address).toList(),
                        any.storagePort,
                        any.contactPoint.getPort());
        return new CassandraProcess(seeds, address, setting);
    }

    static CassandraProcess start(CassandraRing ring, int node, NodeSetting setting) {
        var started = new CassandraProcess(ring, ring.addresses().get(node), setting);
        try {
            started.restart();
        } catch (RuntimeException e) {
            started.close();
            throw e;
        }
        return started;
    }

    @Override
    public InetSocketAddress contactPoint() {
        return contactPoint;
    }

    @Override
    public String kind() {
        return "process";
    }

    @Override
    public String version() {
        return NodeDirectory.version();
    }

    /** The address by which other nodes know this one. */
    public String address() {
        return contactPoint.getHostString();
    }

    /** Connects to a running node whose setting is {@link NodeSetting#managed}. */
    public Management manage() throws IOException {
        return new Management(managementPort(), directory);
    }

    public synchronized Duration processorTime() {
        return Objects.requireNonNull(process).info().totalCpuDuration().orElseThrow();
    }

    public synchronized boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** The port for other Cassandra nodes, at the address of the contact point. */
    public int storagePort() {
        return storagePort;
    }

    /** The directory with {@code data}, {@code commitlog} and others. */
    public Path directory() {
        return directory.path();
    }

    /** The command that runs a tool of the same release, such as its bulk loader. */
    List<String> tool(String mainClass) throws IOException {
        return directory.tool(mainClass);
    }

    int managementPort() {
        return managementPort.orElseThrow(() -> new IllegalStateException("the node has no JMX"));
    }

    @Override
    public void restart() {
        launch();
        await();
    }

    /** Starts the process without waiting, and returns its id. */
    @CanIgnoreReturnValue
    public synchronized long launch() {
        if (isAlive()) {
            throw new IllegalStateException("the node is running: stop or kill it first");
        }
        try {
            process = command.start();
            return process.pid();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + command.command().getFirst(), e);
        }
    }

    /** Waits until the launched node answers, and returns its process id. */
    @CanIgnoreReturnValue
    public long await() {
        return await(START_DEADLINE);
    }

    /** The same with another time limit: a node that joins answers only when it has its data. */
    public synchronized long await(Duration deadline) {
        Process started = Objects.requireNonNull(process);
        Startup.await(this, started::isAlive, () -> diagnosis(started), deadline);
        return started.pid();
    }

    private String diagnosis(Process started) {
        try {
            return directory.logTail() + "\n" + ThreadDump.of(started);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return directory.logTail();
        }
    }

    @Override
    public synchronized void stop() {
        if (process != null) {
            process.destroy();
            if (!waitFor(process, STOP_DEADLINE)) {
                kill();
            }
        }
    }

    @Override
    public synchronized void kill() {
        if (process != null) {
            process.destroyForcibly();
            waitFor(process, STOP_DEADLINE);
        }
    }

    @Override
    public void pause() {
        signal("-STOP");
    }

    @Override
    public void resume() {
        signal("-CONT");
    }

    private synchronized void signal(String signal) {
        if (process == null) {
            throw new IllegalStateException("the node was never started");
        }
        try {
            var kill = new ProcessBuilder("kill", signal, Long.toString(process.pid()));
            if (!waitFor(kill.start(), STOP_DEADLINE)) {
                throw new IllegalStateException("kill " + signal + " hangs");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot send a signal", e);
        }
    }

    @Override
    public void close() {
        killAndDelete();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException e) {
            // The JVM is shutting down, so the hook runs anyway.
        }
    }

    private synchronized void killAndDelete() {
        kill(); // no need to flush data that is deleted
        directory.delete();
    }

    private static boolean waitFor(Process process, Duration timeout) {
        try {
            return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for Cassandra", e);
        }
    }
}
