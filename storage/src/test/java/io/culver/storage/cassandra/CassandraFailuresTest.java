package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.Version;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.retry.RetryDecision;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import com.datastax.oss.driver.internal.core.protocol.ByteBufPrimitiveCodec;
import com.datastax.oss.protocol.internal.Compressor;
import com.datastax.oss.protocol.internal.FrameCodec;
import com.datastax.oss.protocol.internal.ProtocolConstants.ConsistencyLevel;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.ProtocolConstants.Opcode;
import com.datastax.oss.protocol.internal.response.error.WriteTimeout;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.UnusableStoreException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Error messages when Cassandra does not answer, or does not meet the requirements. */
class CassandraFailuresTest {
    @Test
    void anUnansweredConditionalWriteIsUnknown() {
        assertEquals(
                CasOutcome.UNKNOWN, CasOutcome.of(new DriverTimeoutException("after 8 seconds")));
        assertEquals(CasOutcome.UNKNOWN, CasOutcome.of(new ClosedConnectionException("in flight")));
        assertEquals(CasOutcome.UNKNOWN, CasOutcome.of(null));
    }

    @Test
    void aConditionalWriteThatWasNeverSentIsNotDone() {
        assertEquals(CasOutcome.NOT_DONE, CasOutcome.of(new NoNodeAvailableException()));
    }

    @Test
    @SuppressWarnings("NullAway") // only a session can make a node
    void aConditionalWriteThatWasRefusedIsNotDone() {
        assertEquals(
                CasOutcome.NOT_DONE,
                CasOutcome.of(new UnauthorizedException(null, "Unable to perform authorization")));
        assertEquals(
                CasOutcome.NOT_DONE,
                CasOutcome.of(
                        new InvalidQueryException(null, "Guardrail replica_disk_usage violated")));
    }

    /** A single node that is cut off from the others must not prevent processes from starting. */
    @Test
    void readsTheSchemaVersionFromAnotherNode() {
        assertEquals(
                RetryDecision.RETRY_NEXT,
                IdempotentRetryPolicy.decide(
                        SchemaVersionTable.select(new Keyspace("culver"), 1), 0));
    }

    /** The driver would take unread octets for the next response, and close the connection. */
    @Test
    void theDriverReadsTheWholeTimeoutOfAConditionalWrite() {
        byte[] text = "timed out".getBytes(StandardCharsets.US_ASCII);
        byte[] type = "CAS".getBytes(StandardCharsets.US_ASCII);
        int version = Connector.PROTOCOL.getCode();
        ByteBuf body = Unpooled.buffer();
        body.writeInt(ErrorCode.WRITE_TIMEOUT).writeShort(text.length).writeBytes(text);
        body.writeShort(ConsistencyLevel.SERIAL).writeInt(1).writeInt(2);
        body.writeShort(type.length).writeBytes(type);
        if (version > ProtocolVersion.V4.getCode()) {
            body.writeShort(3); // number of contentions
        }
        ByteBuf frame = Unpooled.buffer();
        frame.writeByte(version | 0x80).writeByte(0).writeShort(1).writeByte(Opcode.ERROR);
        frame.writeInt(body.readableBytes()).writeBytes(body);

        var codec =
                FrameCodec.defaultClient(
                        new ByteBufPrimitiveCodec(UnpooledByteBufAllocator.DEFAULT),
                        Compressor.none());
        assertInstanceOf(WriteTimeout.class, codec.decode(frame).message);
        assertEquals(0, frame.readableBytes());
    }

    @Test
    @Timeout(30)
    void reportsAnUnreachableClusterInOneLine() throws IOException {
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        assertEquals(
                "Cassandra at localhost:"
                        + port
                        + " does not answer: check that it runs and that this is where it listens"
                        + " for CQL",
                refusalOf(port).getMessage());
    }

    @Test
    @Timeout(30)
    void reportsASilentServerInOneLine() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String message = String.valueOf(refusalOf(silent.getLocalPort()).getMessage());
            assertTrue(message.contains("does not answer"), message);
        }
    }

    /** As a Cassandra does that accepts only TLS. */
    @Test
    @Timeout(30)
    void reportsAServerThatClosesConnections() throws IOException {
        try (var closing = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> {
                while (!closing.isClosed()) {
                    try (Socket connection = closing.accept()) {
                        var _ = connection.getInputStream().read();
                    } catch (IOException _) {
                        // The test has ended.
                    }
                }
            });
            String message = String.valueOf(refusalOf(closing.getLocalPort()).getMessage());
            assertTrue(message.contains("closes connections: does it require TLS?"), message);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.1.12", "4.1.20", "5.0.9", "5.0.10", "5.1.0", "6.0-alpha2", "6.0.0"})
    void acceptsSoundReleases(String version) {
        assertEquals(List.of(), faults(version, "batch", AcceptedRisks.NONE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.1.6", "4.1.11", "5.0-rc1", "5.0.0", "5.0.4", "5.0.8", "6.0-alpha1"})
    void findsFaultyReleasesWhateverIsAccepted(String version) {
        assertEquals(
                List.of(
                        "Cassandra node n is version %s, which can lose acknowledged mail: upgrade it to 4.1.12, 5.0.9 or later"
                                .formatted(Version.parse(version))),
                faults(version, "batch", new AcceptedRisks(true, true)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.11.17", "4.0.13", "4.1.5", "5.0-beta1", "5.0-alpha2"})
    void refusesOlderVersions(String version) {
        refused(() -> Releases.requireUsable("n", Version.parse(version)), "upgrade");
    }

    private static List<String> faults(String version, String sync, AcceptedRisks risks) {
        Version usable = Releases.requireUsable("n", Version.parse(version));
        return StartupChecks.faultsOf("n", usable, Map.of("commitlog_sync", sync), risks);
    }

    @Test
    void refusesPaxosV1() {
        assertDoesNotThrow(() -> StartupChecks.checkPaxos("n", "v2"));
        refused(() -> StartupChecks.checkPaxos("n", "v1"), "set paxos_variant: v2");
    }

    @Test
    void findsPeriodicSyncsUnlessTheyAreAccepted() {
        String fault = faults("5.0.9", "periodic", AcceptedRisks.NONE).getFirst();

        assertTrue(fault.contains("set commitlog_sync: batch"), fault);
        assertEquals(List.of(), faults("5.0.9", "group", AcceptedRisks.NONE));
        assertEquals(List.of(), faults("5.0.9", "periodic", new AcceptedRisks(false, true)));
    }

    @Test
    void refusesTablesWithoutReadRepair() {
        assertDoesNotThrow(() -> StartupChecks.checkReadRepair("k", "t", "BLOCKING"));
        refused(
                () -> StartupChecks.checkReadRepair("k", "t", "NONE"),
                "ALTER TABLE k.t WITH read_repair = 'BLOCKING'");
    }

    private static UnreachableStoreException refusalOf(int port) {
        var nobody = new InetSocketAddress("localhost", port);
        var config =
                new CassandraConfig(
                        List.of(nobody),
                        "datacenter1",
                        "culver",
                        1,
                        Duration.ofMillis(500),
                        Duration.ofSeconds(1),
                        CassandraAccess.OPEN,
                        AcceptedRisks.NONE);
        return assertThrows(
                UnreachableStoreException.class,
                () ->
                        CassandraCluster.open(
                                config,
                                OpenTelemetry.noop(),
                                new SimpleMeterRegistry(),
                                client -> client));
    }

    private static void refused(Executable check, String whatToDo) {
        String message =
                String.valueOf(assertThrows(UnusableStoreException.class, check).getMessage());
        assertTrue(message.contains(whatToDo), message);
        assertEquals(1, message.lines().count());
    }
}
