package io.culver.standalone.erasure;

import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.util.Map;

/** An expunged message in the rows of Cassandra. Its SSTables are left to the operator. */
@Proof
class ExpungedMessageOnCassandraIT extends ExpungedMessageContract {
    private static final String KEYSPACE = "expunged";

    @Override
    Map<String, Object> storeSettings() {
        CassandraNode node = CassandraNode.shared();
        String contact = node.contactPoint().getHostString() + ":" + node.contactPoint().getPort();
        return Map.of(
                "culver.store",
                "cassandra",
                "culver.cassandra.contact-points",
                contact,
                "culver.cassandra.datacenter",
                node.datacenter(),
                "culver.cassandra.keyspace",
                KEYSPACE,
                "culver.cassandra.replication-factor",
                1);
    }

    @Override
    Traces inRows(Traces traces) {
        return traces.inKeyspace(CassandraNode.shared(), KEYSPACE);
    }
}
