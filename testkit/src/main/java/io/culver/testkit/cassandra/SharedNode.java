package io.culver.testkit.cassandra;

import java.util.List;
import java.util.Map;

/** The shared node: started when the first test needs it, stopped with the JVM. */
final class SharedNode {
    /**
     * This node is never restarted or managed, so a new table need not flush Cassandra's own tables
     * or be registered with JMX.
     */
    private static final List<String> CHEAP_TABLES =
            List.of(
                    "-Dcassandra.test.flush_local_schema_changes=false",
                    "-Dcassandra.unsafesystem=true",
                    "-Dorg.apache.cassandra.disable_mbean_registration=true");

    static final CassandraNode INSTANCE =
            CassandraNode.start(
                    new NodeSetting(
                            CommitLogSync.BATCH, Map.of(), NodeSetting.BRIEF, CHEAP_TABLES, false));

    private SharedNode() {}
}
