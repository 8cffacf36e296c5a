package io.culver.storage.cassandra;

import io.culver.model.Secret;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * How to gain access to Cassandra. The suppliers are called for each new connection, so that it
 * uses the current password and certificates.
 *
 * @param login if Cassandra requires one
 * @param tls if connections are to be encrypted
 * @param checksHosts whether the certificate of a node must name its host or address
 */
public record CassandraAccess(
        Optional<Login> login, Optional<Supplier<SSLContext>> tls, boolean checksHosts) {
    /** Neither a password nor TLS. */
    public static final CassandraAccess OPEN =
            new CassandraAccess(Optional.empty(), Optional.empty(), true);

    /** A user of Cassandra. */
    public record Login(String user, Supplier<Secret> password) {}
}
