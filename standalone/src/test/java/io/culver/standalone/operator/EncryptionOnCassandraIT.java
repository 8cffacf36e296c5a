package io.culver.standalone.operator;

import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Encryption at rest on Cassandra. */
@Proof
class EncryptionOnCassandraIT extends EncryptionContract {
    private static final AtomicInteger TESTS = new AtomicInteger();

    private final int test = TESTS.incrementAndGet();

    @Override
    Stream<String> store(String site) {
        CassandraNode node = CassandraNode.shared();
        return Stream.of(
                "store=cassandra",
                "cassandra.contact-points="
                        + node.contactPoint().getHostString()
                        + ":"
                        + node.contactPoint().getPort(),
                "cassandra.keyspace=encrypted_" + test + site,
                "cassandra.replication-factor=1",
                "cassandra.encryption-delay=0s");
    }
}
