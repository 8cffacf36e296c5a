package io.culver.node.feature.backup;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A keyspace moves to a datacenter that lacks the last changes of two accounts. */
@Proof
class DatacenterMoveIT {
    private static final AccountId ADA = new AccountId(new UUID(1, 1));
    private static final AccountId BOB = new AccountId(new UUID(2, 2));
    private static final MailboxName EARLY = new MailboxName("early");
    private static final MailboxName LATE = new MailboxName("late");

    @TempDir private Path folder;

    @Test
    @Timeout(900)
    void logsAreFetchedWhileTheFormerDatacenterAnswersAndBeginANewLifeAfterwards()
            throws IOException {
        List<NodeSetting> settings = List.of(in("old"), in("new"));
        List<CassandraProcess> ring = CassandraNode.ring(2, settings::get);
        try (CassandraProcess former = ring.getFirst();
                CassandraProcess home = ring.getLast();
                CqlSession there = connect(former, "old");
                CqlSession operator = connect(home, "new")) {
            replicate(there, operator, "CREATE", 1);
            AccountState ada;
            AccountState bob;
            try (Store old = open(former, "old")) {
                assertEquals(Optional.empty(), start(old));
                List.of(ADA, BOB).forEach(it -> old.accountLog().create(it, Head.EMPTY));
                List.of(ADA, BOB).forEach(it -> create(old, it, EARLY));
                eventually(() -> run(operator, "SELECT seq FROM moving.account_log") == 4);
                replicate(there, operator, "ALTER", 0);
                ada = create(old, ADA, LATE);
                bob = create(old, BOB, LATE);
                replicate(there, operator, "ALTER", 1);
                assertEquals(4, run(operator, "SELECT seq FROM moving.account_log"));
                assertEquals(Optional.empty(), old.marks().succession().check());

                run(operator, "UPDATE moving.home SET datacenter = 'new' WHERE id = 0 IF EXISTS");
                String refusal = old.marks().succession().check().orElseThrow();
                assertTrue(refusal.contains("has moved from datacenter old to new"), refusal);
            }
            try (Store moved = open(home, "new")) {
                Store served = start(moved).orElseThrow().guarded();
                assertTrue(StoreCopy.of(moved, Clock.systemUTC()).sweepsFrom().isPresent());
                assertEquals(ada.counters(), owner(served, ADA).current().counters());

                former.kill();
                eventually(() -> isServed(served, BOB));
                AccountState renewed = owner(served, BOB).current();
                assertFalse(renewed.mailbox(LATE).isPresent());
                assertTrue(renewed.seq().isAfter(bob.seq()));
                assertTrue(
                        renewed.requireMailbox(EARLY).uidValidity().value()
                                > bob.counters().lastUidValidity());

                Store restarted = start(moved).orElseThrow().guarded();
                assertEquals(ada.counters(), owner(restarted, ADA).current().counters());
                assertEquals(Optional.empty(), moved.marks().succession().check());
            }
        }
    }

    /** The driver does not wait for the other datacenter to learn of a change of the schema. */
    private static void replicate(CqlSession old, CqlSession home, String verb, int replicas) {
        run(
                old,
                "%s KEYSPACE moving WITH replication = {'class': 'NetworkTopologyStrategy', 'old': 1, 'new': %s}"
                        .formatted(verb, replicas));
        String select =
                "SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = 'moving'";
        eventually(() ->
                home.execute(select).all().stream()
                        .map(it -> it.getMap("replication", String.class, String.class))
                        .anyMatch(it -> it.getOrDefault("new", "0").equals("" + replicas)));
    }

    /** Not before Cassandra has noticed that the former datacenter is down. */
    private static boolean isServed(Store store, AccountId account) {
        try {
            return store.accountLog().head(account).isPresent();
        } catch (MailException _) {
            return false;
        }
    }

    private NodeSetting in(String datacenter) throws IOException {
        Path file =
                Files.writeString(folder.resolve(datacenter), "dc=" + datacenter + "\nrack=a\n");
        return new NodeSetting(
                CommitLogSync.BATCH,
                Map.of("endpoint_snitch", "GossipingPropertyFileSnitch"),
                NodeSetting.BRIEF,
                List.of("-Dcassandra-rackdc.properties=" + file.toUri()),
                false);
    }

    private static Store open(CassandraProcess node, String datacenter) {
        return CassandraStore.openToServe(
                CassandraConfig.of(List.of(node.contactPoint()), datacenter)
                        .withKeyspace("moving", 1),
                EncryptionConfig.NONE,
                OpenTelemetry.noop(),
                new SimpleMeterRegistry());
    }

    private static Optional<Renewals> start(Store store) {
        return new StoreStart(store, Runnable::run, Clock.systemUTC(), new SecureRandom()).run();
    }

    private static AccountOwner owner(Store store, AccountId account) {
        return Renewals.owners(
                        store, Thread::startVirtualThread, Clock.systemUTC(), new SecureRandom())
                .owner(account);
    }

    @CanIgnoreReturnValue
    private static AccountState create(Store store, AccountId account, MailboxName name) {
        AccountOwner owner = owner(store, account);
        owner.execute(
                new OpId(UUID.randomUUID()), new Request.CreateMailbox(name, Optional.empty()));
        return owner.current();
    }

    private static CqlSession connect(CassandraProcess node, String datacenter) {
        return CqlSession.builder()
                .addContactPoint(node.contactPoint())
                .withLocalDatacenter(datacenter)
                .build();
    }

    /** Runs a statement in the session's datacenter, and returns the number of its rows. */
    @CanIgnoreReturnValue
    private static int run(CqlSession session, String cql) {
        return session.execute(
                        SimpleStatement.newInstance(cql)
                                .setConsistencyLevel(ConsistencyLevel.LOCAL_QUORUM)
                                .setSerialConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL)
                                .setTimeout(Duration.ofMinutes(1)))
                .all()
                .size();
    }
}
