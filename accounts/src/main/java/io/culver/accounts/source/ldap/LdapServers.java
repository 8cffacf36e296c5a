package io.culver.accounts.source.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionPoolHealthCheck;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.ServerSet;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Chooses among the LDAP servers in turn, and avoids those that have failed lately. The library's
 * own sets avoid only servers that refuse connections, but one that hangs still accepts them.
 * Connections are named by their server's address. Thread-safe.
 */
final class LdapServers extends LDAPConnectionPoolHealthCheck {
    /** How long a server that has failed gets no requests, unless all others have failed, too. */
    static final Duration AVOIDED = Duration.ofSeconds(30);

    /** Results that are about the server. A closed connection is not: it may have been idle. */
    private static final Set<ResultCode> FAILURES =
            Set.of(ResultCode.TIMEOUT, ResultCode.BUSY, ResultCode.UNAVAILABLE);

    private final List<String> addresses;
    private final Clock clock;
    private final Map<String, Instant> failures = new ConcurrentHashMap<>();

    LdapServers(List<String> addresses, Clock clock) {
        this.addresses = List.copyOf(addresses);
        this.clock = Clocks.monotonic(clock);
    }

    /**
     * The servers for a pool, which must have this object as its health check.
     *
     * @param connector connects to the server with an address, with TLS and the pool's bind
     */
    ServerSet set(Function<String, ServerSet> connector) {
        var turns = new AtomicInteger();
        ServerSet any = connector.apply(addresses.getFirst());
        return new ServerSet() {
            @Override
            public LDAPConnection getConnection() throws LDAPException {
                return connect(connector, turns.getAndIncrement());
            }

            @Override
            public boolean includesAuthentication() {
                return any.includesAuthentication();
            }

            @Override
            public boolean includesPostConnectProcessing() {
                return any.includesPostConnectProcessing();
            }
        };
    }

    private LDAPConnection connect(Function<String, ServerSet> connector, int turn)
            throws LDAPException {
        List<String> left = new ArrayList<>(addresses);
        Collections.rotate(left, -Math.floorMod(turn, left.size()));
        while (true) {
            String address = Collections.min(left, Comparator.comparing(this::lastFailure));
            try {
                LDAPConnection connection = connector.apply(address).getConnection();
                connection.setConnectionName(address);
                return connection;
            } catch (LDAPException e) {
                failures.put(address, clock.instant());
                left.remove(address);
                if (left.isEmpty()) {
                    throw e;
                }
            }
        }
    }

    /** The server with the earliest is preferred. The same for all that are not avoided. */
    private Instant lastFailure(String address) {
        Instant time = failures.getOrDefault(address, Instant.MIN);
        return time.isAfter(clock.instant().minus(AVOIDED)) ? time : Instant.MIN;
    }

    /** Gives up open connections to an avoided server, each of which would hold up a login. */
    @Override
    public void ensureConnectionValidForCheckout(LDAPConnection connection) throws LDAPException {
        Instant failure = lastFailure(String.valueOf(connection.getConnectionName()));
        if (addresses.stream().anyMatch(other -> lastFailure(other).isBefore(failure))) {
            throw new LDAPException(ResultCode.UNAVAILABLE, "the server has failed lately");
        }
    }

    /** The pool then repeats the request on a new connection. */
    @Override
    public void ensureConnectionValidAfterException(LDAPConnection connection, LDAPException e)
            throws LDAPException {
        if (FAILURES.contains(e.getResultCode())) {
            failures.put(String.valueOf(connection.getConnectionName()), clock.instant());
        }
        super.ensureConnectionValidAfterException(connection, e);
    }
}
