package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.Version;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.storage.UnusableStoreException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The releases of Cassandra that Culver admits. ADR 0118 */
final class Releases {
    /**
     * The oldest sound releases. Under overload, earlier ones give the answer of one statement to
     * another (CASSANDRA-21508). Those before 5.0.5 also never sync a commit log that they write
     * directly (CASSANDRA-20692).
     */
    private static final Version SOUND_4 = parse("4.1.12");

    private static final Version SOUND_5 = parse("5.0.9");
    private static final Version SOUND_6 = parse("6.0-alpha2");

    /** The oldest on which a keyspace can exist: earlier ones have CASSANDRA-19617. */
    private static final Version USABLE_4 = parse("4.1.6");

    private static final Version USABLE_5 = parse("5.0-rc1");

    /** What operators are told to do. */
    static final String UPGRADE = "upgrade it to %s, %s or later".formatted(SOUND_4, SOUND_5);

    private Releases() {}

    private static Version parse(String text) {
        return Objects.requireNonNull(Version.parse(text));
    }

    /** Fails for a release on which not even an existing keyspace is used. */
    @CanIgnoreReturnValue
    static Version requireUsable(String node, @Nullable Version version) {
        if (version == null
                || version.compareTo(version.getMajor() < 5 ? USABLE_4 : USABLE_5) < 0) {
            throw new UnusableStoreException(
                    "Cassandra node %s is version %s: %s. Only Apache Cassandra works; ScyllaDB and Amazon Keyspaces, which report 3.x, do not"
                            .formatted(node, version, UPGRADE));
        }
        return version;
    }

    /** Whether a usable release can lose acknowledged writes. */
    static boolean isFaulty(Version version) {
        Version sound =
                switch (version.getMajor()) {
                    case 4 -> SOUND_4;
                    case 5 -> SOUND_5;
                    default -> SOUND_6;
                };
        return version.compareTo(sound) < 0;
    }
}
