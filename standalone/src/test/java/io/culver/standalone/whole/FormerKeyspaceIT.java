package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.standalone.Commands;
import io.culver.standalone.server.CulverServer;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A restored keyspace takes over from the former one. Its rows are copied by CQL here; {@link
 * CassandraBackupIT} has real backups.
 */
@Proof
class FormerKeyspaceIT {
    @TempDir private Path folder;
    private final CassandraNode node = CassandraNode.shared();

    @Test
    void takesOverFromAKeyspaceThatIsStillServed() throws IOException {
        try (CulverServer _ = serve("running")) {
            Stream.of("ada", "bob", "cy", "dee")
                    .forEach(it -> run("running", "account add " + it + " --password=PASSWORD"));
            run("running", "mailbox share dee INBOX --with=cy --rights=lr");
            restore("running", "successor");
            run("running", "account password ada --password=a-later-password-1729");
            run("running", "account delete bob --now");
            run("running", "mailbox share dee INBOX --with=cy --rights=");
            run("running", "hold add order-17 cy");
            try (CulverServer server = serve("successor")) {
                assertTrue(logIn(server, "cy").startsWith("NO [UNAVAILABLE]"));
                String preview = run("successor", "cluster adopt --preview --from=absent");
                assertTrue(preview.contains("not read: absent"), preview);

                String said = run("successor", "cluster adopt --rehearsal");

                Stream.of(
                                "later record: the keyspace running",
                                "password differs",
                                "the account is deleted",
                                "loses the rights lr on INBOX",
                                "legal hold for order-17")
                        .forEach(it -> assertTrue(said.contains(it), said));
                assertTrue(logIn(server, "ada").startsWith("NO [AUTHENTICATIONFAILED]"));
                assertTrue(logIn(server, "cy").startsWith("OK"));
                assertTrue(run("successor", "hold list").contains("order-17"));
            }
            run("running", "account disable dee");
        }
        try (CulverServer server = serve("successor")) {
            String said = run("successor", "cluster adopt");

            assertTrue(
                    said.contains("the account is disabled")
                            && said.contains("running takes no more mail"),
                    said);
            run("successor", "account undelete bob");
            assertTrue(logIn(server, "bob").startsWith("OK"));
        }
    }

    private CulverServer serve(String keyspace) throws IOException {
        String address = node.contactPoint().getHostString() + ":" + node.contactPoint().getPort();
        return Commands.serve(
                folder.resolve(keyspace),
                Map.of(
                        "culver.store",
                        "cassandra",
                        "culver.cassandra.contact-points",
                        address,
                        "culver.cassandra.datacenter",
                        node.datacenter(),
                        "culver.cassandra.keyspace",
                        keyspace,
                        "culver.cassandra.replication-factor",
                        1,
                        "culver.cassandra.allow-periodic-sync",
                        true));
    }

    @CanIgnoreReturnValue
    private String run(String keyspace, String words) {
        Stream<String> all =
                Stream.concat(
                        Stream.of(words.split(" ")),
                        Stream.of("--data=" + folder.resolve(keyspace)));
        return Commands.output(
                0, all.map(it -> it.replace("PASSWORD", Commands.PASSWORD)).toArray(String[]::new));
    }

    private static String logIn(CulverServer server, String name) {
        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            return client.login(name, Commands.PASSWORD).status();
        }
    }

    private void restore(String parent, String keyspace) {
        try (Store former = open(parent);
                Store store = open(keyspace);
                CqlSession session =
                        CqlSession.builder()
                                .addContactPoint(node.contactPoint())
                                .withLocalDatacenter(node.datacenter())
                                .build()) {
            for (Row row :
                    session.execute(
                            "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ?",
                            parent)) {
                String table = String.valueOf(row.getString(0));
                if (!Set.of("home", "schema_version").contains(table)) {
                    session.execute("SELECT JSON * FROM " + parent + "." + table)
                            .forEach(it ->
                                    session.execute(
                                            "INSERT INTO %s.%s JSON ? DEFAULT UNSET"
                                                    .formatted(keyspace, table),
                                            String.valueOf(it.getString(0))));
                }
            }
            assertEquals(Optional.empty(), former.marks().succession().check());
            store.marks()
                    .succession()
                    .nameParent(former.marks().succession().id().orElseThrow(), parent);
            StoreCopy.of(store, Clock.systemUTC()).mark();
        }
    }

    private Store open(String keyspace) {
        return CassandraStore.open(
                CassandraConfig.of(List.of(node.contactPoint()), node.datacenter())
                        .withKeyspace(keyspace, 1),
                OpenTelemetry.noop(),
                new SimpleMeterRegistry());
    }
}
