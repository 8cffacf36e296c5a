package io.culver.standalone.operator;

import static io.culver.standalone.operator.EncryptionContract.LONG;
import static io.culver.standalone.operator.EncryptionContract.add;
import static io.culver.standalone.operator.EncryptionContract.append;
import static io.culver.standalone.operator.EncryptionContract.assertHas;
import static io.culver.standalone.operator.EncryptionContract.assertSays;
import static io.culver.standalone.operator.EncryptionContract.deliver;
import static io.culver.standalone.operator.EncryptionContract.erase;
import static io.culver.standalone.operator.EncryptionContract.keyOf;
import static io.culver.standalone.operator.MasterKeyFile.fingerprint;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.model.AccountId;
import io.culver.standalone.Commands;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.cassandra.OperatorPrograms;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys come back from real backups of a cluster. {@link KeyRecoveryTest} has the finer cases. */
@Proof
class KeyRecoveryIT {
    private static final NodeSetting NODE =
            new NodeSetting(CommitLogSync.BATCH, Map.of("cluster_name", "mail"), NodeSetting.BRIEF)
                    .managed(List.of());

    @TempDir private Path folder;

    private final Desk.AheadClock clock = new Desk.AheadClock();
    private MasterKeyFile masters;
    private OperatorPrograms programs;
    private CassandraProcess node;
    private String reader;

    @BeforeEach
    void start() throws Exception {
        masters = new MasterKeyFile(folder.resolve("master-keys"));
        programs = new OperatorPrograms(folder);
        reader =
                " --cassandra=%s --cassandra-java=%s/java"
                        .formatted(programs.install(), programs.bin());
        node = CassandraNode.ring(1, _ -> NODE).getFirst();
        programs.reach(List.of(node));
        programs.loadInto(node);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String[] settings(String keyspace) {
        return masters.settings(
                true,
                "store=cassandra",
                "cassandra.contact-points=%s:%s"
                        .formatted(
                                node.contactPoint().getHostString(), node.contactPoint().getPort()),
                "cassandra.keyspace=" + keyspace,
                "cassandra.replication-factor=1");
    }

    private String config(String keyspace) throws IOException {
        List<String> lines =
                Stream.of(settings(keyspace))
                        .map(it -> "culver." + it.replaceFirst("=", ": "))
                        .toList();
        return "--config=" + Files.write(folder.resolve(keyspace + ".yml"), lines);
    }

    private Path backUp(String name) throws IOException {
        Path backup = folder.resolve(name);
        var _ =
                Commands.output(
                        0,
                        "backup",
                        config("first"),
                        "--on=" + programs.bin() + "/ssh {}",
                        backup.toString());
        return backup;
    }

    private String restore(int exit, String arguments) throws IOException {
        String line =
                "restore %s --loader=%s/sstableloader %s"
                        .formatted(config("second"), programs.bin(), arguments + reader);
        return Commands.output(exit, line.split(" ", -1));
    }

    @Test
    void keysReturnAndABackupOutlivesItsMasterKey() throws IOException {
        Path old;
        Path later;
        AccountId bob;
        clock.advance(LONG.negated()); // so that the erasure is old enough by Cassandra's clock
        try (Site site = new Site(folder.resolve("a"), clock, settings("first"))) {
            AccountId ada = add(site, "ada");
            bob = add(site, "bob");
            old = backUp("old");
            erase(site, "bob");
            clock.advance(LONG);
            masters.addKey();
            site.must(masters.rotate());
            append(site, "ada", "second");
            later = backUp("later");
            site.must("encryption retire " + fingerprint(1));
            masters.set(List.of(2));
            AccountId cy = add(site, "cy");

            lose(site, ada, cy);
            assertTrue(deliver(site, "ada", "deferred").startsWith("4"));
            Path safe = Files.writeString(folder.resolve("safe"), MasterKeyFile.key(1));
            Site.Ended ended =
                    site.run(
                            "encryption recover-key --all --from=%s --safe-copy=%s"
                                            .formatted(old, safe)
                                    + reader);
            assertEquals(1, ended.exit(), ended.output());
            assertSays("ada: its data key is back", ended.output());
            assertSays("cy: not recovered from " + old, ended.output());
            assertHas(site, "ada", "first", "second");
            assertEquals(Set.of(fingerprint(2)), KeyRowChecks.forms(site, ada));
        }

        refuseBadInput(old, later);
        String said = restore(0, old + " --keys-from=" + later);
        assertSays("bob (%s) stays closed".formatted(bob), said);
        try (Site site = new Site(folder.resolve("b"), clock, settings("second"))) {
            assertSays("bob: not checked: it stays closed", site.must("account verify --all"));
            site.must("cluster adopt --rehearsal --as-backed-up");
            assertHas(site, "ada", "first");
            assertTrue(keyOf(site, bob).isEmpty());
            assertTrue(deliver(site, "bob", "waits").startsWith("4"));
        }

        Path pack = folder.resolve("pack");
        String line =
                "account pack ada %s --backup=%s --keys-from=%s %s"
                        .formatted(pack, old, later, config("second"));
        var _ = Commands.output(0, (line + reader).split(" ", -1));
        try (Site site = new Site(folder.resolve("c"), clock)) {
            site.must("account unpack " + pack);
            assertHas(site, "ada", "first");
        }
    }

    /** While no node runs, as one would store its cached key again. */
    private void lose(Site site, AccountId... accounts) throws IOException {
        List<Registry.Row> rows =
                Stream.of(accounts).map(it -> keyOf(site, it).orElseThrow()).toList();
        site.restartAfter(() -> {
            try (Store store =
                    CassandraStore.open(
                            cassandra("first"), OpenTelemetry.noop(), new SimpleMeterRegistry())) {
                rows.forEach(it -> assertTrue(store.accounts().registry().delete(it)));
            }
        });
    }

    private CassandraConfig cassandra(String keyspace) {
        return CassandraConfig.of(List.of(node.contactPoint()), node.datacenter())
                .withKeyspace(keyspace, 1);
    }

    private void refuseBadInput(Path old, Path later) throws IOException {
        assertSays("--keys-from", restore(1, old.toString()));
        assertSays(old + " is not later than " + later, restore(1, later + " --keys-from=" + old));
        Path id = later.resolve("STORE");
        String own = Files.readString(id);
        Files.writeString(id, UUID.randomUUID().toString());
        assertSays(
                later + " is a backup of another store", restore(1, old + " --keys-from=" + later));
        Files.writeString(id, own);
        try (var cluster = new ClusterSurvey(cassandra("second"))) {
            assertEquals(Map.of(), cluster.tables());
        }
    }
}
