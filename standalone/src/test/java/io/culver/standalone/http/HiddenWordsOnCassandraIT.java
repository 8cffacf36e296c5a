package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.erasure.Traces;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;

/**
 * Marker words in the rows, and in the commit log, which has each value that an SSTable can get.
 */
@Proof
class HiddenWordsOnCassandraIT extends HiddenWordsContract {
    private final CassandraProcess node =
            CassandraNode.ring(
                            1,
                            _ -> new NodeSetting(CommitLogSync.BATCH, Map.of(), NodeSetting.BRIEF))
                    .getFirst();

    @AfterEach
    void stop() {
        node.close();
    }

    @Override
    Map<String, Object> storeSettings(String site) {
        return Map.of(
                "culver.store",
                "cassandra",
                "culver.cassandra.contact-points",
                node.address() + ":" + node.contactPoint().getPort(),
                "culver.cassandra.keyspace",
                site,
                "culver.cassandra.replication-factor",
                1);
    }

    @Override
    Traces inStore(Traces traces, String site) throws IOException {
        Path log = node.directory().resolve("commitlog");
        assertEquals(List.of(), new Traces().words(MarkedAccount.DOMAIN).inFiles(log).missing());
        return traces.inKeyspace(node, site)
                .inFiles(log)
                .inFiles(node.directory().resolve("data").resolve(site));
    }
}
