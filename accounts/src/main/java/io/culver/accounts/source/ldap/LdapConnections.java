package io.culver.accounts.source.ldap;

import com.unboundid.ldap.sdk.BindRequest;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPConnectionPool;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import com.unboundid.ldap.sdk.OperationType;
import com.unboundid.ldap.sdk.PostConnectProcessor;
import com.unboundid.ldap.sdk.ServerSet;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.SingleServerSet;
import com.unboundid.ldap.sdk.StartTLSPostConnectProcessor;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import io.culver.accounts.source.Loopback;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/** Pools of connections to the LDAP servers. */
final class LdapConnections {
    /** How long a login waits for a server to accept a connection, and for each response. */
    static final Duration PATIENCE = Duration.ofSeconds(3);

    /** Connections of one pool. Further logins wait for a free one. */
    private static final int CONNECTIONS = 16;

    /**
     * Age at which a connection is replaced: shorter than usual limits on idle connections. So a
     * restarted server gets load again.
     */
    private static final Duration AGE = Duration.ofMinutes(5);

    /** Largest response: an entry with one attribute is much smaller. */
    private static final int RESPONSE_OCTETS = 1024 * 1024;

    private LdapConnections() {}

    /** Connections that search for users. */
    static LDAPConnectionPool searches(LdapConfig config, LdapServers servers) {
        return pool(
                config,
                servers,
                config.bindDn().isEmpty()
                        ? null
                        : new SimpleBindRequest(config.bindDn(), config.bindPassword().reveal()));
    }

    /** Connections that bind as users, and do nothing else. */
    static LDAPConnectionPool binds(LdapConfig config, LdapServers servers) {
        return pool(config, servers, null);
    }

    private static LDAPConnectionPool pool(
            LdapConfig config, LdapServers servers, @Nullable BindRequest bind) {
        try {
            var pool =
                    new LDAPConnectionPool(
                            servers.set(connector(config, bind)), bind, 0, CONNECTIONS);
            pool.setHealthCheck(servers);
            pool.setCreateIfNecessary(false);
            // Longer than a server that hangs can hold a connection.
            pool.setMaxWaitTimeMillis(2 * PATIENCE.toMillis());
            pool.setMaxConnectionAgeMillis(AGE.toMillis());
            pool.setRetryFailedOperationsDueToInvalidConnections(
                    EnumSet.of(OperationType.BIND, OperationType.SEARCH));
            return pool;
        } catch (LDAPException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static Function<String, ServerSet> connector(
            LdapConfig config, @Nullable BindRequest bind) throws LDAPException {
        List<LDAPURL> urls = new ArrayList<>();
        for (String server : config.servers()) {
            var url = new LDAPURL(server);
            if (!url.hostProvided()) {
                throw new IllegalArgumentException("no host in the address " + server);
            }
            urls.add(url);
        }
        boolean isEncrypted = urls.getFirst().getScheme().equals("ldaps");
        if (urls.stream().anyMatch(url -> url.getScheme().equals("ldaps") != isEncrypted)) {
            throw new IllegalArgumentException("servers must all be ldap://, or all ldaps://");
        }
        if (!isEncrypted
                && !config.startTls()
                && !urls.stream().allMatch(url -> Loopback.isHost(String.valueOf(url.getHost())))) {
            throw new IllegalArgumentException(
                    "start-tls may be false only for loopback addresses, as passwords are sent");
        }
        SocketFactory sockets =
                isEncrypted
                        ? new HandshakingSockets(config.trust(), PATIENCE)
                        : SocketFactory.getDefault();
        PostConnectProcessor startTls =
                config.startTls() && !isEncrypted
                        ? new StartTLSPostConnectProcessor(config.trust())
                        : null;
        return address -> {
            LDAPURL url = urls.get(config.servers().indexOf(address));
            return new SingleServerSet(
                    String.valueOf(url.getHost()),
                    url.getPort(),
                    sockets,
                    options(isEncrypted),
                    bind,
                    startTls);
        };
    }

    private static LDAPConnectionOptions options(boolean isEncrypted) {
        var options = new LDAPConnectionOptions();
        options.setUseSynchronousMode(true); // no thread for each connection
        // With TLS this includes the handshake, each of whose steps has its own limit.
        options.setConnectTimeoutMillis((isEncrypted ? 3 : 1) * (int) PATIENCE.toMillis());
        options.setResponseTimeoutMillis(PATIENCE.toMillis());
        options.setMaxMessageSize(RESPONSE_OCTETS);
        options.setSSLSocketVerifier(new HostNameSSLSocketVerifier(true));
        return options;
    }
}
