package io.culver.node.feature.hold.store;

import io.culver.model.LoginName;
import java.time.Instant;
import java.util.Optional;

/**
 * One matter's hold on one account.
 *
 * @param matter the matter's id
 * @param name the matter's name when the hold was placed
 * @param login the account's name at that time
 * @param keptFrom the earliest time that could be restored then; absent if placing was interrupted
 * @param late whether the account's erasure may have begun before
 * @param released the hold ends when this is over
 */
public record Hold(
        String matter,
        MatterName name,
        LoginName login,
        Instant placed,
        Optional<Instant> keptFrom,
        boolean late,
        Optional<Countdown> released) {
    public Hold {
        if (!matter.matches("[0-9a-f]{16}")) {
            throw new IllegalArgumentException("not the id of a matter: " + matter);
        }
    }

    public static Hold of(Matter matter, LoginName login, Instant now) {
        return new Hold(
                matter.id(), matter.name(), login, now, Optional.empty(), false, Optional.empty());
    }

    public Hold keeping(Instant from, boolean isLate) {
        return new Hold(matter, name, login, placed, Optional.of(from), isLate, released);
    }

    /**
     * If the hold was placed in the future, a clock is or was wrong. Then its beginning is unknown,
     * and all that is stored counts.
     */
    public Hold seenAt(Instant now) {
        boolean isDoubtful =
                keptFrom.isPresent() && placed.isAfter(now.plus(Countdown.LONGEST_STEP));
        return isDoubtful ? keeping(Instant.EPOCH, late) : this;
    }

    public Hold withRelease(Optional<Countdown> other) {
        return new Hold(matter, name, login, placed, keptFrom, late, other);
    }
}
