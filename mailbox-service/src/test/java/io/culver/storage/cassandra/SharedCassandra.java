package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.metadata.NodeStateListenerBase;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.testkit.cassandra.CassandraNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.List;

/** The Cassandra node that the tests of this JVM share. */
public final class SharedCassandra {
    /** The driver's profile for statements that read a whole table. */
    public static final String SCAN_PROFILE = Connector.SCAN;

    private SharedCassandra() {}

    /** A session as the store has it, in an existing keyspace. */
    public static CqlSession connect(CassandraConfig config) {
        return new Connector(config).connectToKeyspace(new NodeStateListenerBase());
    }

    /** Opens a store without telemetry. */
    public static Store open(CassandraConfig config) {
        return CassandraStore.open(config, OpenTelemetry.noop(), new SimpleMeterRegistry());
    }

    /** The configuration for a keyspace on the shared node. */
    public static CassandraConfig config(String keyspace) {
        return config(CassandraNode.shared(), keyspace);
    }

    /** The configuration for a keyspace on a node that the test has started. */
    public static CassandraConfig config(CassandraNode node, String keyspace) {
        System.out.println("Cassandra for " + keyspace + ": " + node.kind());
        return CassandraConfig.of(List.of(node.contactPoint()), node.datacenter())
                .withKeyspace(keyspace, 1);
    }
}
