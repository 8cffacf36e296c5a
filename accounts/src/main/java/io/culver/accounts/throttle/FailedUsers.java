package io.culver.accounts.throttle;

import io.culver.model.login.ThrottleLimits;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** The users for whom one address has sent wrong passwords: many are a sign of stuffing. */
final class FailedUsers {
    /** From this many users in a day, an address is suspect. */
    static final int MANY = 20;

    /** Bounds the memory of an address. Front ends count no more users at one. */
    static final int MAX_OTHERS = 1024;

    private static final long DAY = Duration.ofDays(1).toMillis();

    /** The hash codes of the names since {@link #began}, until they are many. */
    private int[] users = {};

    private long began;
    private boolean areMany;

    /** The count that was last many. It outlasts the day, so that a new day hides no attack. */
    private int many;

    private long manyAt;

    /** Returns true once a day, when the users become many. */
    boolean add(String user, ThrottleLimits limits, long now) {
        if (users.length == 0 || now - began >= DAY) {
            users = new int[0];
            began = now;
            areMany = false;
        }
        if (areMany) {
            manyAt = now;
            return false;
        }
        int hash = user.hashCode();
        if (Arrays.stream(users).anyMatch(it -> it == hash)) {
            return false;
        }
        users = Arrays.copyOf(users, users.length + 1);
        users[users.length - 1] = hash;
        // Among many users of one address, some always have an old password.
        areMany = users.length >= MANY + Math.clamp(limits.otherUsers(), 0, MAX_OTHERS);
        if (areMany) {
            many = users.length;
            manyAt = now;
        }
        return areMany;
    }

    /** Their number, until a day after the last failure of a day on which they were many. */
    Optional<Integer> ifMany(long now) {
        return Optional.of(many).filter(it -> it > 0 && now - manyAt < DAY);
    }
}
