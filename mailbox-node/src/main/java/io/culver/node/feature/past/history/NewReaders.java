package io.culver.node.feature.past.history;

import io.culver.model.AclEntry;
import io.culver.model.GroupName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import java.time.Instant;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * What a recovery does about guests who could not read the mail that returns.
 *
 * @param areAllowed whether the caller has agreed that they read it
 * @param hasGrown whether a group may have got a user since a time
 */
public record NewReaders(boolean areAllowed, BiPredicate<GroupName, Instant> hasGrown) {
    /** Knows nothing about groups. */
    public static final NewReaders REFUSED = new NewReaders(false, (_, _) -> true);

    /** Somebody who can read what returns to a mailbox, and maybe could not before. */
    public record Reader(MailboxName mailbox, AclEntry entry) {}

    /**
     * Fails with {@code CANNOT} unless they are allowed. Names none of them, as the caller may be a
     * guest.
     */
    void check(List<Reader> readers) {
        if (!areAllowed && !readers.isEmpty()) {
            throw new MailException(
                    MailError.CANNOT,
                    "Users who maybe could not read this mail before could read it in %s: list them with --preview, and end their share, or give --allow-new-readers"
                            .formatted(readers.getFirst().mailbox()));
        }
    }
}
