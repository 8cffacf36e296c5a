package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.standalone.Commands;
import io.culver.storage.Succession;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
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

    /** As when Cassandra comes back without its volume, and another node starts. */
    @Test
    void aNodeStopsIfItsKeyspaceIsCreatedAnew() throws IOException, InterruptedException {
        try (CulverProcess running = alone("unmounted").startMailbox(first)) {
            drop("unmounted");
            open("unmounted").close();

            assertEquals(1, running.exit(), running::output);
            assertTrue(running.output().contains("its volume is mounted"), running::output);
        }
    }

    /** The nodes have different targets, and so never meet. */
    @Test
    void anAdoptionStopsTheFormerKeyspaceOnlyIfAskedTo() throws IOException, InterruptedException {
        try (CulverProcess former = alone("parent").startMailbox(first)) {
            restore("child", "parent");
            try (CulverProcess child = alone("child").startMailbox(second)) {
                Commands.refuses("still use the former keyspace parent", adopt());
                assertTrue(former.isAlive(), former::output);

                Commands.run(0, adopt("--stop-former"));
                assertEquals(1, former.exit(), former::output);
                assertTrue(former.output().contains("was replaced by child"), former::output);
                assertTrue(child.isAlive(), child::output);
            }
        }
        assertReplaced(alone("parent"), "was replaced by child");
    }

    /** As if the keyspaces were in two rings, where neither can write to the other. */
    @Test
    void theOlderNodeStopsIfItsStoreWasReplaced() throws IOException, InterruptedException {
        try (CulverProcess former = on("left").startMailbox(first)) {
            String id = inStore("left", Succession::id).orElseThrow();
            inStore(
                    "taken",
                    it -> {
                        it.nameParent(id, "out_of_reach");
                        return it.retireFormer(false);
                    });
            try (CulverProcess adopted = on("taken").startMailbox(second)) {
                assertEquals(1, former.exit(), former::output);
                assertTrue(adopted.isAlive(), adopted::output);
            }
        }
        assertReplaced(alone("left"), "was replaced by the store of mailbox node");
    }

    private void assertReplaced(Cluster cluster, String text) {
        String said =
                assertThrows(IllegalStateException.class, () -> cluster.startMailbox(first))
                        .toString();
        assertTrue(said.contains(text), said);
        assertTrue(said.contains(".home WHERE id = 3 IF EXISTS"), said);
    }

    /** Leaves the marks that a restore does. */
    private static void restore(String keyspace, String parent) {
        String id = inStore(parent, Succession::id).orElseThrow();
        try (Store store = open(keyspace)) {
            store.marks().succession().nameParent(id, parent);
            StoreCopy.of(store, Clock.systemUTC()).mark();
        }
    }

    @CanIgnoreReturnValue
    private static <T> T inStore(String keyspace, Function<Succession, T> work) {
        try (Store store = open(keyspace)) {
            assertEquals(Optional.empty(), store.marks().succession().check());
            return work.apply(store.marks().succession());
        }
    }

    private static void drop(String keyspace) {
        CassandraNode node = CassandraNode.shared();
        try (CqlSession session =
                CqlSession.builder()
                        .addContactPoint(node.contactPoint())
                        .withLocalDatacenter(node.datacenter())
                        .build()) {
            session.execute(
                    SimpleStatement.newInstance("DROP KEYSPACE " + keyspace)
                            .setTimeout(CassandraNode.START_DEADLINE));
        }
    }

    private static Store open(String keyspace) {
        CassandraNode node = CassandraNode.shared();
        return CassandraStore.open(
                CassandraConfig.of(List.of(node.contactPoint()), node.datacenter())
                        .withKeyspace(keyspace, 1),
                OpenTelemetry.noop(),
                new SimpleMeterRegistry());
    }

    private String[] adopt(String... options) {
        String data = "--data=" + Cluster.data(folder, "mailbox", second, 0);
        return Stream.concat(Stream.of("cluster", "adopt", data), Stream.of(options))
                .toArray(String[]::new);
    }

    private Cluster alone(String keyspace) throws IOException {
        return new Cluster(folder, CassandraNode.shared(), keyspace);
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
