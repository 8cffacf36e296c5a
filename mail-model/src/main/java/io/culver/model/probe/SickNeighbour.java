package io.culver.model.probe;

import java.util.Comparator;

/**
 * A fault of something outside Culver's processes, which perhaps only one of them has noticed.
 *
 * @param name of the bucket or receiver, or the setting and fingerprint of the key, or the feature
 *     that the kernel lacks; otherwise empty
 */
public record SickNeighbour(Kind kind, String name) implements Comparable<SickNeighbour> {
    private static final Comparator<SickNeighbour> ORDER =
            Comparator.comparing(SickNeighbour::kind).thenComparing(SickNeighbour::name);

    /** In the order in which a verdict names them. */
    public enum Kind {
        SLOW_BUCKET,
        MISSING_KEY,
        FAILING_LDAP,
        SLOW_LDAP,
        SLOW_RELAY,
        SLOW_WEBHOOK,
        /** The kernel cannot confine the workers that read documents. */
        NO_SANDBOX
    }

    public static SickNeighbour of(Kind kind) {
        return new SickNeighbour(kind, "");
    }

    @Override
    public int compareTo(SickNeighbour other) {
        return ORDER.compare(this, other);
    }
}
