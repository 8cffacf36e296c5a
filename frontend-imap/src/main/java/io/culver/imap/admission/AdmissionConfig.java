package io.culver.imap.admission;

import io.culver.imap.limits.FrontendLimits;
import io.culver.model.Network;
import io.culver.model.login.ThrottleLimits;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

/**
 * The limits on clients and users that an operator can set.
 *
 * @param trustedNetworks networks whose clients are exempt from the limits below, such as load
 *     tests, monitoring, and proxies. Only their wrong passwords for each user are limited
 * @param connectionsPerMinute connections that one client may open at once, and then per minute,
 *     besides {@code connectionsPerUserAndAddress} for each further user who logs in from there
 * @param connectionsBeforeLogin unauthenticated connections of all clients; at the limit, the
 *     oldest is closed for each new one
 * @param connectionsPerUser authenticated connections of one user
 * @param connectionsPerUserAndAddress authenticated connections of one user from one client
 * @param commandsPerSecond commands of one user on all connections, after {@code commandBurst} is
 *     used up; further ones wait
 * @param commandBurst commands that a user may send at once after a pause
 * @param searchesPerUser searches of one user that run at the same time; others wait
 * @param searchWait how long a search may wait before it is rejected
 * @param throttle the limits on wrong passwords
 */
public record AdmissionConfig(
        List<Network> trustedNetworks,
        int connectionsPerMinute,
        int connectionsBeforeLogin,
        int connectionsPerUser,
        int connectionsPerUserAndAddress,
        int commandsPerSecond,
        int commandBurst,
        int searchesPerUser,
        Duration searchWait,
        ThrottleLimits throttle) {

    public static final AdmissionConfig STANDARD =
            new AdmissionConfig(
                    List.of(Network.parse("127.0.0.0/8"), Network.parse("::1")),
                    FrontendLimits.CONNECTIONS_PER_MINUTE,
                    FrontendLimits.CONNECTIONS_BEFORE_LOGIN,
                    FrontendLimits.CONNECTIONS_PER_USER,
                    FrontendLimits.CONNECTIONS_PER_USER_AND_ADDRESS,
                    FrontendLimits.COMMANDS_PER_SECOND,
                    FrontendLimits.COMMAND_BURST,
                    FrontendLimits.SEARCHES_PER_USER,
                    FrontendLimits.SEARCH_WAIT,
                    ThrottleLimits.STANDARD);

    public AdmissionConfig {
        trustedNetworks = List.copyOf(trustedNetworks);
        boolean isPositive =
                connectionsPerMinute > 0
                        && connectionsBeforeLogin > 0
                        && connectionsPerUser > 0
                        && connectionsPerUserAndAddress > 0
                        && commandsPerSecond > 0
                        && commandBurst > 0
                        && searchesPerUser > 0;
        if (!isPositive) {
            throw new IllegalArgumentException("a limit must be at least 1");
        }
    }

    boolean trusts(InetAddress client) {
        return trustedNetworks.stream().anyMatch(network -> network.contains(client));
    }
}
