package io.culver.perf.server;

/**
 * Statements by their kind.
 *
 * @param serialReads those of the reads that take a round of Paxos
 * @param octets of requests and responses
 * @param warnings responses with a warning, such as of tombstones
 * @param underWay the most statements at one time
 */
public record CqlCosts(
        long reads,
        long serialReads,
        long conditionalWrites,
        long octets,
        long warnings,
        int underWay) {
    static final CqlCosts NONE = new CqlCosts(0, 0, 0, 0, 0, 0);

    CqlCosts plus(CqlCosts other) {
        return new CqlCosts(
                reads + other.reads,
                serialReads + other.serialReads,
                conditionalWrites + other.conditionalWrites,
                octets + other.octets,
                warnings + other.warnings,
                Math.max(underWay, other.underWay));
    }
}
