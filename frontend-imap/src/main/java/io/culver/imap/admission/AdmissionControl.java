package io.culver.imap.admission;

import io.culver.file.FileHandles;
import io.culver.file.HandleShare;
import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.ThrottleLimits;
import io.culver.runtime.memory.HeapShare;
import java.net.InetAddress;
import java.time.Clock;
import java.util.Optional;

/** Limits the connections and login attempts of one front end. Thread-safe. */
public final class AdmissionControl {

    private final HandleShare handles = FileHandles.OF_THIS_PROCESS.clients();
    private final int room = HeapShare.IMAP_CONNECTIONS.entries(FrontendLimits.CONNECTION_OCTETS);
    private final int roomBeforeLogin =
            HeapShare.CONNECTIONS_BEFORE_LOGIN.entries(FrontendLimits.BEFORE_LOGIN_OCTETS);
    private final AdmissionConfig config;
    private final ConnectionRate rate;
    private final AddressUsers addressUsers;
    private final Users users;
    private final LimitHits hits;
    private final boolean hasExemptions;

    public AdmissionControl(AdmissionConfig config, Clock clock, LimitHits hits) {
        this.config = config;
        this.addressUsers = new AddressUsers(clock);
        this.rate = new ConnectionRate(clock, config);
        this.users = new Users(clock, config, new Alarms(clock, hits), hits);
        this.hits = hits;
        this.hasExemptions = true;
    }

    private AdmissionControl(AdmissionControl shared) {
        this.config = shared.config;
        this.addressUsers = shared.addressUsers;
        this.rate = shared.rate;
        this.users = shared.users;
        this.hits = shared.hits;
        this.hasExemptions = false;
    }

    /** The same limits and counts, for a client that is not trusted whatever its address. */
    public AdmissionControl withoutExemptions() {
        return new AdmissionControl(this);
    }

    /** Whether the client is exempt from the limits. */
    public boolean trusts(InetAddress client) {
        return hasExemptions && config.trusts(client);
    }

    /**
     * How many connections may be unauthenticated at the same time. They leave handles to users.
     */
    public int connectionsBeforeLogin() {
        return Math.min(
                config.connectionsBeforeLogin(), Math.min(roomBeforeLogin, handles.size() / 2));
    }

    /**
     * Whether heap and file handles suffice for a connection beside these, also of a trusted
     * client.
     */
    public boolean hasRoomBeside(int connections) {
        boolean has = connections < room && !handles.isNearlyUsed();
        if (!has) {
            hits.count(ClientLimit.CONNECTIONS);
        }
        return has;
    }

    /** Counts a new connection; returns whether the client may open it. */
    public boolean mayConnect(InetAddress client) {
        boolean may = trusts(client) || rate.allows(client, addressUsers.besidesOne(client));
        if (!may) {
            hits.count(ClientLimit.CONNECTION_RATE);
        }
        return may;
    }

    /** Reverts {@link #mayConnect}, as the connection turns out to be another client's. */
    void uncountConnection(InetAddress client) {
        if (!config.trusts(client)) {
            rate.uncount(client, addressUsers.besidesOne(client));
        }
    }

    /** How a login with this password is throttled. */
    public LoginAttempt attempt(InetAddress client, String user, Secret password) {
        ThrottleLimits limits =
                trusts(client)
                        ? config.throttle().trusted()
                        : config.throttle().withUsers(addressUsers.besidesOne(client));
        return LoginAttempt.of(user, client, password, limits);
    }

    /** Counts a login that has no connection here, as one at an MTA. */
    public void loggedIn(InetAddress client, LoginName user) {
        if (!trusts(client)) {
            addressUsers.loggedIn(client, user);
        }
    }

    /** Admits a connection of an authenticated user; empty if the user has too many. */
    public Optional<UserConnection> admit(InetAddress client, LoginName user) {
        if (trusts(client)) {
            return Optional.of(UserConnection.UNLIMITED);
        }
        addressUsers.loggedIn(client, user);
        Optional<UserConnection> connection = users.admit(user, client);
        if (connection.isEmpty()) {
            hits.count(ClientLimit.CONNECTIONS_PER_USER);
        }
        return connection;
    }
}
