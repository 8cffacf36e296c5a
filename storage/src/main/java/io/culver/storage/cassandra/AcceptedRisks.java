package io.culver.storage.cassandra;

/**
 * Ways to run Cassandra that can lose acknowledged mail. They are refused unless accepted here.
 *
 * @param severalDatacenters mailbox nodes in several data centres, if each account is used in only
 *     one of them
 * @param periodicSync nodes that acknowledge writes before these are on disk
 */
public record AcceptedRisks(boolean severalDatacenters, boolean periodicSync) {
    public static final AcceptedRisks NONE = new AcceptedRisks(false, false);
}
