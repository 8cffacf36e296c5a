package io.culver.lmtp.auth;

import io.culver.lmtp.socket.Connection;
import io.culver.lmtp.socket.Listener;
import io.culver.model.LoginName;
import io.culver.model.login.LoginClient;
import io.culver.model.login.Sasl;
import io.culver.model.privacy.Peer;
import io.culver.model.privacy.PrivateNetworks;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/** What the sessions of all connections share. Thread-safe. */
public final class AuthServer implements Listener.Protocol {
    private static final int COOKIE_OCTETS = 16;

    private final Sasl sasl;
    private final Senders senders;
    private final PrivateNetworks networks;
    private final RandomGenerator random;
    private final SenderLog log;
    private final AtomicLong connections = new AtomicLong();

    /**
     * @param networks where MTAs may be, as the protocol has no TLS
     * @param random must be thread-safe
     */
    public AuthServer(
            Sasl sasl,
            Senders senders,
            PrivateNetworks networks,
            RandomGenerator random,
            MeterRegistry meters) {
        this.sasl = sasl;
        this.senders = senders;
        this.networks = networks;
        this.random = random;
        this.log = new SenderLog(sasl.mechanisms(), meters);
    }

    @Override
    public void serve(Connection connection) throws IOException {
        Optional<InetAddress> mta = connection.peer();
        if (mta.isPresent()) {
            // Before the handshake, without which an MTA sends no password.
            networks.require(Peer.MTA, mta.get());
        }
        connection.write(handshake());
        new AuthSession(this, connection).run();
    }

    /** Postfix and Exim take a server for another kind unless it sends MECH before SPID. */
    private String handshake() {
        var lines = new StringBuilder("VERSION\t1\t2\n");
        for (String name : sasl.mechanisms()) {
            lines.append("MECH\t")
                    .append(name)
                    .append(name.startsWith("SCRAM") ? "\tmutual-auth\n" : "\tplaintext\n");
        }
        byte[] cookie = new byte[COOKIE_OCTETS];
        random.nextBytes(cookie);
        return lines.append("SPID\t")
                .append(ProcessHandle.current().pid())
                .append("\nCUID\t")
                .append(connections.incrementAndGet())
                .append("\nCOOKIE\t")
                .append(HexFormat.of().formatHex(cookie))
                .append("\nDONE\n")
                .toString();
    }

    /** Records the outcome of a login. */
    void ended(LoginClient client, Outcome outcome) {
        log.ended(client, outcome);
        if (outcome.kind() == Outcome.Kind.OK) {
            sasl.loggedIn(client.address(), new LoginName(outcome.user()));
        }
    }

    Sasl sasl() {
        return sasl;
    }

    Senders senders() {
        return senders;
    }

    SenderLog log() {
        return log;
    }
}
