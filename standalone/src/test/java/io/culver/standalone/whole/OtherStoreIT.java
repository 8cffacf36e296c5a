package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two mailbox nodes of one target name different keyspaces, as can happen after a restore. */
@Proof
class OtherStoreIT {
    @TempDir private Path folder;

    private final int first = CulverProcess.freePort();
    private final int second = CulverProcess.freePort();

    @Test
    void aNodeDoesNotStartBesideAnotherStore() throws IOException, InterruptedException {
        try (CulverProcess serving = on("restored").startMailbox(first)) {
            Cluster stale = on("former");
            String said =
                    assertThrows(IllegalStateException.class, () -> stale.startMailbox(second))
                            .toString();
            assertNamesBothStores(said);
            assertFalse(said.contains("RejectedExecutionException"), said);

            try (CulverProcess mended = on("restored").startMailbox(second)) {
                assertFalse(mended.output().contains("another store"), mended::output);
                assertTrue(serving.isAlive(), serving::output);
            }
        }
    }

    @Test
    void theYoungerNodeStopsWhenTheNodesFindEachOther() throws IOException, InterruptedException {
        try (CulverProcess older = on("restored").startMailbox(first)) {
            older.pause();
            try (CulverProcess younger = on("former").startMailbox(second)) {
                older.resume();

                assertEquals(1, younger.exit(), younger::output);
                assertNamesBothStores(younger.output());
                assertTrue(older.isAlive(), older::output);
            }
        }
    }

    private void assertNamesBothStores(String said) {
        String other = first + " uses another store: it has the keyspace restored (";
        assertTrue(said.contains(other), said);
        assertTrue(said.contains("this node has the keyspace former ("), said);
        assertTrue(said.contains("The node that keeps running can be the wrong one"), said);
    }

    private Cluster on(String keyspace) throws IOException {
        var cluster = new Cluster(folder, CassandraNode.shared(), keyspace);
        cluster.route(List.of(first, second));
        return cluster;
    }
}
