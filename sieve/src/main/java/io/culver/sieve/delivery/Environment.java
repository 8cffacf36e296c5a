package io.culver.sieve.delivery;

/**
 * Where scripts run, and what the operator has set for them.
 *
 * @param host the name of this machine
 * @param version that of Culver; empty if it is unknown
 * @param remoteIp the address of the MTA, as in an address literal without its brackets
 * @param notificationsMax to how many addresses a script may send notifications about one message
 */
public record Environment(
        String host,
        String version,
        String remoteIp,
        Scanners scanners,
        int notificationsMax,
        RunLimits limits) {
    /** The same for mail from another MTA. */
    public Environment withRemoteIp(String address) {
        return new Environment(host, version, address, scanners, notificationsMax, limits);
    }

    /**
     * The header fields in which scanners report. An empty name means that there is no such
     * scanner.
     *
     * @param spamScoreMax the score from which a message is certainly spam
     */
    public record Scanners(String spamField, double spamScoreMax, String virusField) {}
}
