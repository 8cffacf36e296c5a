package io.culver.faults.gray;

import io.culver.node.admin.cluster.Health;
import io.culver.node.admin.cluster.Symptom;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** One sick part, and what the cluster must make of it. */
enum GrayFault {
    MAILBOX_LATE(".* to mailbox-1", Sickness.LATE, "mailbox node mailbox-1"),
    STORE_CUT("mailbox-2 to store", Sickness.CUT, "mailbox node mailbox-2"),
    STORE_SLOW("mailbox-3 to store", Sickness.SLOW, "mailbox node mailbox-3"),
    SEARCH_HANGING(".* to search-1", Sickness.HANGING, "search node search-1"),
    FRONT_END_CUT_OFF(
            GrayCluster.IMAP + " to mailbox-1", Sickness.SILENT, "mailbox node mailbox-1"),
    FIRST_BUCKET_TRICKLING("bucket-1", Sickness.TRICKLING, "bucket"),
    ALL_STORES_SLOW(".* to store", Sickness.SLOW, "mailbox node", Work.values()),
    ALL_STORES_CUT(".* to store", Sickness.CUT, "store", Work.values()),
    MAILBOX_HANGING(".* to mailbox-2", Sickness.HANGING, "mailbox node mailbox-2"),
    MAILBOX_TRICKLING(".* to mailbox-3", Sickness.TRICKLING, "mailbox node mailbox-3"),
    MAILBOX_LOSSY(".* to mailbox-1", Sickness.LOSSY, "mailbox node mailbox-1"),
    MAILBOX_PAUSING(".* to mailbox-2", Sickness.PAUSING, "mailbox node mailbox-2"),
    STORE_SILENT("mailbox-3 to store", Sickness.SILENT, "mailbox node mailbox-3"),
    STORE_LOSSY("mailbox-2 to store", Sickness.LOSSY, "mailbox node mailbox-2"),
    SEARCH_LATE(".* to search-2", Sickness.LATE, "search node search-2"),
    LMTP_CUT_OFF(GrayCluster.LMTP + " to mailbox-2", Sickness.SILENT, "mailbox node mailbox-2"),
    LMTP_LATE(
            GrayCluster.LMTP + " to .*",
            Sickness.LATE,
            "lmtp ",
            Work.DELIVERY,
            Work.IDLE,
            Work.REDIRECT),
    FRONT_END_LATE(
            GrayCluster.IMAP + " to .*",
            Sickness.LATE,
            "frontend-imap ",
            Work.POLL,
            Work.JMAP,
            Work.POP3,
            Work.SEARCH,
            Work.IDLE,
            Work.OLD_MAIL,
            Work.LDAP_LOGIN),
    SECOND_BUCKET_HANGING("bucket-2", Sickness.HANGING, ""),
    LDAP_HANGING("ldap", Sickness.HANGING, "ldap", Work.LDAP_LOGIN),
    RELAY_HANGING("relay", Sickness.HANGING, "relay", Work.REDIRECT),
    LDAP_LATE("ldap", Sickness.LATE, "ldap", Work.LDAP_LOGIN),
    WEBHOOK_HANGING("webhook", Sickness.HANGING, "webhook"),
    CASSANDRA_NODE_LATE("cassandra-2", Sickness.LATE, "cassandra node 127.0.31.2");

    private final String links;
    private final Sickness sickness;
    private final String named;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<Work> dependent;

    /**
     * Describes a fault.
     *
     * @param links a pattern for the names of the sick ones
     * @param named how the verdict of each mailbox node must begin the part's name; empty if it
     *     need not name it
     * @param dependent the work that has no way around the part
     */
    GrayFault(String links, Sickness sickness, String named, Work... dependent) {
        this.links = links;
        this.sickness = sickness;
        this.named = named;
        this.dependent = List.of(dependent);
    }

    void inject(GrayCluster cluster) {
        cluster.set(links, sickness);
    }

    void heal(GrayCluster cluster) {
        cluster.set(links, Sickness.NONE);
    }

    boolean needsRing() {
        return this == CASSANDRA_NODE_LATE;
    }

    /** Whether a front end may pass over a mailbox node for it. */
    boolean hitsOneMailboxNode() {
        return named.startsWith("mailbox node mailbox-");
    }

    boolean mayHurt(Work work) {
        return dependent.contains(work);
    }

    boolean mustBeNamed() {
        return !named.isEmpty();
    }

    boolean isNamedBy(Health health) {
        Stream<String> parts =
                Stream.concat(
                        health.symptoms().stream().map(Symptom::subject),
                        health.faults().stream().map(Health.Shortfall::part));
        return parts.anyMatch(it -> it.startsWith(named));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
