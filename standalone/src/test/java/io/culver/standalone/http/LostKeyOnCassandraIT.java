package io.culver.standalone.http;

import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Lost data keys on Cassandra. */
@Proof
class LostKeyOnCassandraIT extends LostKeyContract {
    private static final AtomicInteger TESTS = new AtomicInteger();

    @Override
    Map<String, Object> store() {
        InetSocketAddress node = CassandraNode.shared().contactPoint();
        return Map.of(
                "culver.store",
                "cassandra",
                "culver.cassandra.contact-points",
                node.getHostString() + ":" + node.getPort(),
                "culver.cassandra.keyspace",
                "lost_key_" + TESTS.incrementAndGet(),
                "culver.cassandra.replication-factor",
                1);
    }
}
