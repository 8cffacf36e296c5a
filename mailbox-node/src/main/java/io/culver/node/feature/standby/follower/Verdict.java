package io.culver.node.feature.standby.follower;

import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.store.Head;
import io.culver.node.feature.standby.link.Primary;

/** What a pass does with an account. {@link #of} decides it from the states of both sites. */
enum Verdict {
    /**
     * Appends what the copy lacks. A deletion is followed in this way, too, so its history stays.
     */
    CONTINUE,
    /** Begins or resumes the copy of an account that has no name here yet. */
    COPY,
    /** Deletes the copy with its history, and copies the primary's account. */
    COPY_ANEW,
    /** Deletes the copy, for which the primary has no replacement. */
    ERASE,
    /** The primary has nothing to fetch. */
    SKIP,
    /** Keeps the copy, while the primary replaces the account. */
    LEAVE_OUT_REPLACED,
    /** Keeps the copy, whose last entry the primary does not have. */
    LEAVE_OUT_FORKED,
    /** Keeps the copy, whose next entries the primary has swept. */
    LEAVE_OUT_SWEPT;

    /** What the standby's directory has of the account. A copy gets its name last. */
    enum Name {
        NONE,
        LIVE,
        DELETED
    }

    /** The standby's log of the account. */
    enum Log {
        NONE,
        /** It has its first state, but not all contents of that. */
        BEGUN,
        /** Also if it is held or damaged. */
        OPEN,
        CLOSED;

        static Log of(Head head) {
            if (head.isFollowing()) {
                return BEGUN;
            }
            return head.isClosed() ? CLOSED : OPEN;
        }
    }

    /** What an earlier pass or an operator has stored about the account. */
    enum Mark {
        NONE,
        LEFT_OUT,
        DISCARDED
    }

    /**
     * The account at the standby.
     *
     * @param isExpendable whether its log never had mail, or the other site has rescued all of it
     */
    record Here(Name name, Log log, Mark mark, boolean isExpendable) {}

    /**
     * The account at the primary.
     *
     * @param hasRecord whether the answer has a record, without which nothing can be copied
     */
    record There(Primary.Standing standing, ShippedLog.Relation relation, boolean hasRecord) {
        boolean differs() {
            return relation != ShippedLog.Relation.CONTINUES;
        }

        boolean isErased() {
            return standing == Primary.Standing.DELETED && !hasRecord;
        }
    }

    static Verdict of(Here here, There there) {
        if (here.name == Name.NONE ? dropsUnnamed(here, there) : dropsNamed(here, there)) {
            return there.hasRecord ? COPY_ANEW : ERASE;
        }
        if (there.standing == Primary.Standing.ARRIVING) {
            return here.name == Name.LIVE ? LEAVE_OUT_REPLACED : SKIP;
        }
        if (there.isErased() && (here.name == Name.NONE || here.log == Log.NONE)) {
            return SKIP;
        }
        if (there.isErased() && there.differs() && here.name == Name.DELETED) {
            return SKIP; // deleted at both sites, and the primary has nothing to replace it with
        }
        return switch (there.relation) {
            case CONTINUES -> here.name == Name.NONE ? COPY : CONTINUE;
            case FORKED -> LEAVE_OUT_FORKED;
            case SWEPT -> LEAVE_OUT_SWEPT;
        };
    }

    /** A log without a name was never a complete copy, so no promise depends on it. */
    private static boolean dropsUnnamed(Here here, There there) {
        if (here.log == Log.NONE) {
            return false;
        }
        if (!there.hasRecord) {
            // A first copy that can never end. Any other log may only have lost its name to damage.
            return here.log == Log.BEGUN || here.mark != Mark.NONE;
        }
        // A closed log may be half removed, so the copy cannot resume in it.
        return there.differs() || here.log == Log.CLOSED || here.mark == Mark.DISCARDED;
    }

    /** No answer of the primary alone may delete mail: it may be an intruder's. */
    private static boolean dropsNamed(Here here, There there) {
        if (here.log == Log.NONE) {
            return there.hasRecord; // only the name is left, and is in the way
        }
        if (here.mark == Mark.DISCARDED) {
            // A sound copy stays if it is the last one.
            return there.differs() || there.hasRecord;
        }
        return there.differs() && here.isExpendable;
    }

    boolean deletesCopy() {
        return this == COPY_ANEW || this == ERASE;
    }
}
