package io.culver.accounts.directory;

import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.time.Clocks;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * When groups gained and lost users. A share names a group, so only these times tell the team for
 * which it was meant from a later one. The rows are among those of {@link EndedNames}. Thread-safe.
 */
public final class GroupTimes {
    /** A group that is shared with before it has users waits this long for its first one. */
    public static final Duration AWAITS_FIRST = Duration.ofDays(30);

    /** LDAP or a provider has this long to replace the last user of a group. */
    public static final Duration AWAITS_NEXT = Duration.ofDays(7);

    private final EndedNames rows;
    private volatile BooleanSupplier allNodesRecord = () -> false;

    GroupTimes(EndedNames rows) {
        this.rows = rows;
    }

    /** Sets whether no node adds users without a record, as those of an earlier release do. */
    public void relyOn(BooleanSupplier condition) {
        allNodesRecord = condition;
    }

    /** To be called when a group that is not known gets a share. */
    public void founded(GroupName group) {
        rows.add(digest("founded", group));
    }

    /** To be called before a user is added. */
    void joining(GroupName group) {
        if (allNodesRecord.getAsBoolean()) {
            rows.add(digest("joined", group));
        }
        rows.forget(digest("founded", group));
    }

    /** LDAP or the provider has removed the last user. */
    void vacated(GroupName group) {
        rows.add(digest("vacated", group));
    }

    /** The last user has left, in any way. */
    void leftBy(GroupName group, AccountId user) {
        rows.add(digest("left by " + user, group));
    }

    /** Whether the group may have got a user at this time or later. True if nothing is recorded. */
    public boolean mayHaveGrownSince(GroupName group, Instant time) {
        return !isBefore(rows.find(digest("joined", group)), time);
    }

    /** Whether the group got its first share lately, and has had no user yet. */
    public boolean awaitsFirst(GroupName group) {
        return isWithin(AWAITS_FIRST, digest("founded", group));
    }

    /** Whether LDAP or the provider has lately removed its last user. */
    public boolean awaitsNext(GroupName group) {
        return isWithin(AWAITS_NEXT, digest("vacated", group));
    }

    /** Whether this user was its last one, and no other has been added since. */
    public boolean wasLast(GroupName group, AccountId user) {
        return rows.find(digest("left by " + user, group))
                .filter(left -> rows.find(digest("joined", group)).filter(left::isBefore).isEmpty())
                .isPresent();
    }

    private static boolean isBefore(Optional<Instant> recorded, Instant time) {
        return recorded.filter(time::isAfter).isPresent();
    }

    private boolean isWithin(Duration period, AccountId digest) {
        return rows.find(digest)
                .filter(it -> Clocks.isRecent(it, period, rows.clock().instant()))
                .isPresent();
    }

    /** The same for both spellings. */
    private static AccountId digest(String event, GroupName group) {
        String name = group.spellings().stream().map(GroupName::value).sorted().toList().getFirst();
        return SharingRecords.derived(event, name);
    }
}
