package io.culver.model;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The releases of Culver, oldest first. What a release introduces must wait until no mailbox node
 * of an earlier one runs.
 */
public enum Release {
    V0_1(0, 1),
    V0_2(0, 2),
    V0_3(0, 3),
    V0_4(0, 4),
    V0_5(0, 5),
    V0_6(0, 6),
    V0_7(0, 7),
    V0_8(0, 8);

    /** The oldest release whose mailbox nodes work beside this one. Raise it with each release. */
    public static final Release OLDEST_NEIGHBOUR = V0_7;

    private static final int MINORS = 1_000;

    private final int major;
    private final int minor;

    Release(int major, int minor) {
        this.major = major;
        this.minor = minor;
    }

    public static Release latest() {
        return values()[values().length - 1];
    }

    /** The latest known release that a version includes. */
    public static Release of(Version version) {
        return Stream.of(values())
                .filter(it -> !version.isBefore(it.major, it.minor))
                .reduce(V0_1, (_, later) -> later);
    }

    /**
     * The release of a store's mark, from its {@link #number}. Release 0.7 sends and stores none,
     * which is 0. A later release than this one counts as this one.
     */
    public static Release ofMark(int number) {
        return Stream.of(values())
                .filter(it -> V0_7.isBefore(it) && it.number() <= number)
                .reduce(V0_7, (_, later) -> later);
    }

    /**
     * Why a store with this mark cannot take data of a store with another one; empty if it can.
     *
     * @param mark the {@link #number} of the other mark, which may be of an unknown release
     */
    public Optional<String> refusalOf(int mark) {
        if (mark <= number()) {
            return Optional.empty();
        }
        return Optional.of(
                "has the formats of %s.%s, and the store that is to take them only those of %s: finalize that store's upgrade first, by 'culver cluster finalize-upgrade'"
                        .formatted(mark / MINORS, mark % MINORS, this));
    }

    /**
     * Fails with {@code CANNOT} if there is a {@linkplain #refusalOf refusal} of an account's mark.
     */
    public void requireFormatsOf(int mark) {
        refusalOf(mark)
                .ifPresent(it -> {
                    throw new MailException(MailError.CANNOT, "The account " + it);
                });
    }

    /** Higher for each later release, also for one that the reader does not know. */
    public int number() {
        return MINORS * major + minor;
    }

    public boolean isBefore(Release other) {
        return compareTo(other) < 0;
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
