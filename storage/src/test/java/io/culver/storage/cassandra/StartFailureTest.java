package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.InvalidKeyspaceException;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import io.culver.storage.UnreachableStoreException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which failures end the start of a mailbox node, and which it waits for. */
class StartFailureTest {
    private static final InetSocketAddress NODE = new InetSocketAddress("localhost", 9042);

    static Stream<Throwable> passing() {
        return Stream.of(
                new ConnectException("Connection refused"),
                new UnknownHostException("cassandra"),
                new DriverTimeoutException("after 8 seconds"),
                new SSLHandshakeException("handshake timed out after 10000ms"),
                new SSLHandshakeException(
                        "Connection closed while SSL/TLS handshake was in progress"),
                refusedLogin("Unable to perform authentication: Cannot achieve consistency level"),
                refusedStatement("Unable to perform authorization of permissions: Cannot achieve"));
    }

    static Stream<Throwable> lasting() {
        return Stream.of(
                refusedLogin("Provided username culver and/or password are incorrect"),
                new SSLHandshakeException("PKIX path building failed"),
                refusedStatement("User culver has no CREATE permission on <all keyspaces>"),
                new InvalidKeyspaceException("Invalid keyspace culver"));
    }

    @SuppressWarnings("NullAway") // only a session can make a node
    private static Throwable refusedStatement(String reason) {
        return new UnauthorizedException(null, reason);
    }

    private static Throwable refusedLogin(String reason) {
        return new AuthenticationException(new DefaultEndPoint(NODE), reason);
    }

    @ParameterizedTest
    @MethodSource("passing")
    void waitsForWhatPasses(Throwable cause) {
        assertTrue(isWaitedFor(cause));
    }

    @ParameterizedTest
    @MethodSource("lasting")
    void endsWithWrongSettings(Throwable cause) {
        assertFalse(isWaitedFor(cause));
    }

    private static boolean isWaitedFor(Throwable cause) {
        var config = CassandraConfig.of(List.of(NODE), "datacenter1");
        return new StartFailure(config, new ExecutionException(cause)).whileConnecting()
                instanceof UnreachableStoreException;
    }
}
