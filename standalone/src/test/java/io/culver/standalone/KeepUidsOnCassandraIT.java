package io.culver.standalone;

import io.culver.testkit.cassandra.CassandraNode;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The same with the store of a cluster. */
@Tag("proof")
class KeepUidsOnCassandraIT extends KeepUidsTest {
    @Override
    Map<String, Object> store() {
        InetSocketAddress node = CassandraNode.shared().contactPoint();
        return Map.of(
                "culver.store",
                "cassandra",
                "culver.cassandra.keyspace",
                "following",
                "culver.cassandra.contact-points",
                node.getHostString() + ":" + node.getPort());
    }
}
