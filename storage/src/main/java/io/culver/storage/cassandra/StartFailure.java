package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.InvalidKeyspaceException;
import com.datastax.oss.driver.api.core.UnsupportedProtocolVersionException;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.culver.model.privacy.NotPrivateException;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.UnusableStoreException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Explains to operators in one line why Cassandra cannot be used yet, and decides whether waiting
 * can help.
 */
final class StartFailure {
    private final String nodes;
    private final String keyspace;
    private final Throwable failure;
    private final List<Throwable> causes;

    StartFailure(CassandraConfig config, Throwable failure) {
        this.nodes =
                config.contactPoints().stream()
                        .map(point -> point.getHostString() + ":" + point.getPort())
                        .collect(Collectors.joining(", "));
        this.keyspace = config.keyspace();
        this.failure = failure;
        this.causes = causes(failure).toList();
    }

    UnusableStoreException whileConnecting() {
        return exception("Cassandra at " + nodes + " " + reason());
    }

    UnusableStoreException whileOpening() {
        return exception(
                "Cannot create or open keyspace %s of Cassandra at %s: check that enough nodes are up and that its tables may be changed (%s)"
                        .formatted(keyspace, nodes, failure.getMessage()));
    }

    private UnusableStoreException exception(String text) {
        return isLasting()
                ? new UnusableStoreException(text, failure)
                : new UnreachableStoreException(text, failure);
    }

    /** Whether somebody must change settings, here or in Cassandra. */
    private boolean isLasting() {
        return first(AuthenticationException.class).filter(it -> !isUndecided(it)).isPresent()
                || first(SSLException.class).filter(it -> !isInterrupted(it)).isPresent()
                || isKeptOutOfAll()
                || first(InvalidKeyspaceException.class).isPresent()
                || first(QueryValidationException.class).filter(it -> !isUndecided(it)).isPresent()
                || first(UnsupportedProtocolVersionException.class).isPresent();
    }

    private boolean isKeptOutOfAll() {
        return causes.stream()
                        .filter(it ->
                                it.getCause() == null && !(it instanceof AllNodesFailedException))
                        .allMatch(NotPrivateException.class::isInstance)
                && first(NotPrivateException.class).isPresent();
    }

    /** A node cannot check passwords or permissions while too few others are up that have them. */
    private static boolean isUndecided(Exception refusal) {
        String text = String.valueOf(refusal.getMessage());
        return text.contains("Unable to perform authentication")
                || text.contains("Unable to perform authorization");
    }

    /** As when a node hangs or stops during the handshake. */
    private static boolean isInterrupted(SSLException failure) {
        String text = String.valueOf(failure.getMessage());
        return text.contains("closed") || text.contains("timed out");
    }

    private String reason() {
        return first(AuthenticationException.class)
                .map(refusal -> "refuses the login: " + refusal.getMessage())
                .or(() ->
                        first(NotPrivateException.class)
                                .map(it -> "is not called: " + it.getMessage()))
                .or(() -> first(SSLException.class).map(StartFailure::ofTls))
                .or(() ->
                        first(ClosedConnectionException.class)
                                .map(_ -> "closes connections: does it require TLS?"))
                .or(() ->
                        first(UnknownHostException.class)
                                .map(unknown ->
                                        "is unknown: no such host: " + unknown.getMessage()))
                .orElseGet(this::ofSilence);
    }

    /** A process that starts on a busy machine can be too slow for its own handshake. */
    private String ofSilence() {
        return "does not answer: check that it runs and that this is where it listens for CQL"
                + first(DriverTimeoutException.class)
                        .map(it -> ", and that both have processor time (" + it.getMessage() + ")")
                        .orElse("");
    }

    private static String ofTls(SSLException failure) {
        String cause = String.valueOf(causes(failure).toList().getLast().getMessage());
        boolean isOfName =
                cause.startsWith("No subject alternative") || cause.startsWith("No name matching");
        return "cannot be reached by TLS: "
                + cause
                + (isOfName
                        ? "; if all nodes share a certificate, see culver.cassandra.check-hosts"
                        : "");
    }

    private <T extends Throwable> Optional<T> first(Class<T> type) {
        return causes.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** The failure and what caused it, of all nodes. */
    static Stream<Throwable> causes(Throwable failure) {
        Stream<Throwable> causes =
                failure instanceof AllNodesFailedException all
                        ? all.getAllErrors().values().stream().flatMap(List::stream)
                        : Stream.ofNullable(failure.getCause());
        return Stream.concat(Stream.of(failure), causes.flatMap(StartFailure::causes));
    }
}
