package io.culver.standalone;

import io.culver.testkit.cassandra.CassandraNode;
import java.net.InetSocketAddress;
import java.util.Map;

/** The settings that choose the store of a test's server. */
public final class StoreKeys {
    public static final Map<String, Object> MEMORY = Map.of("culver.store", "memory");

    private StoreKeys() {}

    /** A keyspace on the shared node. */
    public static Map<String, Object> cassandra(String keyspace) {
        InetSocketAddress node = CassandraNode.shared().contactPoint();
        return Map.of(
                "culver.store",
                "cassandra",
                "culver.cassandra.contact-points",
                node.getHostString() + ":" + node.getPort(),
                "culver.cassandra.keyspace",
                keyspace);
    }
}
