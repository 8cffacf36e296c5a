package io.culver.testkit.cassandra;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** What an operator can do with a running node: run {@code nodetool}, and read its state by JMX. */
public final class Management implements AutoCloseable {
    private static final String STORAGE = "org.apache.cassandra.db:type=StorageService";
    private static final String METRICS = "org.apache.cassandra.metrics:";

    private final int port;
    private final NodeDirectory directory;
    private final JMXConnector connector;
    private final MBeanServerConnection beans;

    @SuppressWarnings("BanJNDI") // the server is a node that this process started
    Management(int port, NodeDirectory directory) throws IOException {
        this.port = port;
        this.directory = directory;
        connector =
                JMXConnectorFactory.connect(
                        new JMXServiceURL(
                                "service:jmx:rmi:///jndi/rmi://127.0.0.1:" + port + "/jmxrmi"));
        beans = connector.getMBeanServerConnection();
    }

    /**
     * Runs {@code nodetool} for this node, and returns what it printed.
     *
     * @param arguments separated by spaces
     * @throws IOException if it fails, with its output
     */
    @CanIgnoreReturnValue
    public String nodetool(String arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(directory.nodetool());
        command.addAll(List.of("--port", Integer.toString(port)));
        command.addAll(List.of(arguments.split(" ", -1)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(
                    "nodetool %s failed:%n%s%n%s"
                            .formatted(arguments, output, directory.logTail()));
        }
        return output;
    }

    /** The addresses of the nodes that own tokens, up or down. Joining nodes own none yet. */
    public Set<String> members() throws IOException {
        var owners = (Map<?, ?>) attribute(STORAGE, "TokenToEndpointMap");
        return owners.values().stream().map(String::valueOf).collect(Collectors.toSet());
    }

    /** The addresses of the nodes that this one takes to be up, including its own. */
    public Set<String> live() throws IOException {
        return addresses("LiveNodes");
    }

    /** The addresses of the nodes that are joining, or replacing another one. */
    public Set<String> joining() throws IOException {
        return addresses("JoiningNodes");
    }

    private Set<String> addresses(String attribute) throws IOException {
        var nodes = (List<?>) attribute(STORAGE, attribute);
        return nodes.stream().map(String::valueOf).collect(Collectors.toSet());
    }

    /** The octets of tables that other nodes have streamed to this one since its start. */
    public long streamedIn() throws IOException {
        String name = "type=Streaming,name=TotalIncomingBytes";
        return exists(METRICS + name) ? metric(name, "Count") : 0; // made by the first stream
    }

    /** The requests that this node has coordinated with Paxos since its start. */
    public long conditionalWrites() throws IOException {
        return metric("type=ClientRequest,scope=CASWrite,name=Latency", "Count");
    }

    /**
     * Reads one of Cassandra's metrics.
     *
     * @param name such as {@code type=Compaction,name=PendingTasks}
     */
    public long metric(String name, String attribute) throws IOException {
        return ((Number) attribute(METRICS + name, attribute)).longValue();
    }

    private boolean exists(String bean) throws IOException {
        try {
            return beans.isRegistered(new ObjectName(bean));
        } catch (JMException e) {
            throw new IOException("not the name of a bean: " + bean, e);
        }
    }

    /** Reads an attribute of any bean. */
    public Object attribute(String bean, String attribute) throws IOException {
        try {
            return beans.getAttribute(new ObjectName(bean), attribute);
        } catch (JMException e) {
            throw new IOException("cannot read " + attribute + " of " + bean, e);
        }
    }

    /** Writes the memtables of a keyspace to SSTables, as {@code nodetool flush} does. */
    public void flush(String keyspace) throws IOException {
        try {
            var _ =
                    beans.invoke(
                            new ObjectName(STORAGE),
                            "forceKeyspaceFlush",
                            new Object[] {keyspace, new String[0]},
                            new String[] {String.class.getName(), String[].class.getName()});
        } catch (JMException e) {
            throw new IOException("cannot flush " + keyspace, e);
        }
    }

    /** Merges all SSTables of each table of a keyspace, as {@code nodetool compact} does. */
    public void compact(String keyspace) throws IOException {
        try {
            var _ =
                    beans.invoke(
                            new ObjectName(STORAGE),
                            "forceKeyspaceCompaction",
                            new Object[] {false, keyspace, new String[0]},
                            new String[] {
                                "boolean", String.class.getName(), String[].class.getName()
                            });
        } catch (JMException e) {
            throw new IOException("cannot compact " + keyspace, e);
        }
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
