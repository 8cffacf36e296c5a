package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.metadata.Node;
import io.culver.model.Secret;
import io.culver.model.privacy.NotPrivateException;
import io.culver.model.privacy.Peer;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.storage.UnusableStoreException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
 * @param networks where the nodes must be if there is no TLS
 */
public record CassandraAccess(
        Optional<Login> login,
        Optional<Supplier<SSLContext>> tls,
        boolean checksHosts,
        PrivateNetworks networks) {
    /** Neither a password nor TLS, on this machine. */
    public static final CassandraAccess OPEN =
            new CassandraAccess(
                    Optional.empty(), Optional.empty(), true, PrivateNetworks.loopback());

    /** Fails unless a connection to this node may be opened. Never blocks. */
    void requireNow(InetAddress node) throws NotPrivateException {
        if (tls.isEmpty()) {
            networks.requireNow(Peer.CASSANDRA, node);
        }
    }

    /** As {@link #requireNow}, for work that needs this node. */
    void require(Node node) {
        try {
            if (node.getEndPoint().resolve() instanceof InetSocketAddress it
                    && !it.isUnresolved()) {
                requireNow(it.getAddress());
            }
        } catch (NotPrivateException e) {
            throw new UnusableStoreException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Whether a node outside the private networks may be asked for the stage of the upgrade. */
    boolean mayAskOutside() {
        return login.map(Login::mayBeUpgrading).orElse(true);
    }

    /**
     * A user of Cassandra.
     *
     * @param mayBeUpgrading false if this process knows, without the keyspace, that it is part of
     *     no unfinalized upgrade
     */
    public record Login(String user, Supplier<Secret> password, boolean mayBeUpgrading) {}
}
