package io.culver.standalone.http;

import io.culver.standalone.erasure.Traces;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.util.Map;

/** A whole account in the rows of Cassandra. Its SSTables are left to the operator. */
@Proof
class WholeAccountOnCassandraIT extends WholeAccountContract {
    @Override
    Map<String, Object> storeSettings(String site) {
        return keyspaceOf(site);
    }

    static Map<String, Object> keyspaceOf(String site) {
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
                "whole_" + site,
                "culver.cassandra.replication-factor",
                1);
    }

    @Override
    Traces inRows(Traces traces, String site) {
        return traces.inKeyspace(CassandraNode.shared(), "whole_" + site);
    }
}
