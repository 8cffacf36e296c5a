package io.culver.model;

import java.util.Comparator;

/**
 * A fault of something outside Culver's processes, which perhaps only one of them has noticed.
 *
 * @param name of the bucket or receiver, the setting and fingerprint of the key, the feature that
 *     the kernel lacks, or a peer with its address and the process; otherwise empty
 */
public record SickNeighbour(Kind kind, String name) implements Comparable<SickNeighbour> {
    private static final Comparator<SickNeighbour> ORDER =
            Comparator.comparing(SickNeighbour::kind).thenComparing(SickNeighbour::name);

    /** In the order in which a verdict names them. */
    public enum Kind {
        SLOW_BUCKET,
        MISSING_KEY,

        /** The store should be encrypted, and is not. */
        PLAIN_STORE,
        FAILING_LDAP,
        SLOW_LDAP,
        SLOW_RELAY,
        SLOW_WEBHOOK,
        /** The kernel cannot confine the workers that read documents. */
        NO_SANDBOX,

        /** A peer outside the private networks that is tolerated until the upgrade is finalized. */
        UNPROTECTED,

        /** One that is no longer tolerated. */
        REFUSED
    }

    public static SickNeighbour of(Kind kind) {
        return new SickNeighbour(kind, "");
    }

    @Override
    public int compareTo(SickNeighbour other) {
        return ORDER.compare(this, other);
    }
}
