package io.culver.mailbox.standing;

import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.Cause;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Asks the LDAP directory about this node's share of the accounts. So a user who does not log in is
 * linked, and leaves their groups and distribution lists, too.
 *
 * @param noteHolder lets the user's entry in the directory find the account
 */
public record DirectoryReview(
        Standings standings, Consumer<DirectoryEntry> noteHolder, BooleanSupplier isStandby) {
    private static final Duration PERIOD = Duration.ofMinutes(5);

    /** So that a node sends at most 50 searches a second. */
    private static final Duration BETWEEN_ACCOUNTS = Duration.ofMillis(20);

    public Round round() {
        return Round.every(PERIOD, "ldap-users", this::review)
                .firstAfter(Duration.ofMinutes(1))
                .lengthy();
    }

    private void review(Pass pass) {
        if (!isStandby.getAsBoolean()) {
            Consumer<DirectoryEntry> visit = it -> Cause.MISSING_KEY.skips(() -> review(it, pass));
            pass.forEachOwn(
                    DirectorySlice.ALL,
                    slice -> standings.directory().forEach(slice, slice, visit));
        }
    }

    private void review(DirectoryEntry user, Pass pass) {
        if (standings.followDirectory(user)) {
            var _ = standings.of(user);
            noteHolder.accept(user);
            pass.pause(BETWEEN_ACCOUNTS);
        }
    }
}
