package io.culver.node.feature.standby.follower;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.feature.standby.store.SiteStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rows of what is {@link LeftOut} in one batch. It stores each change at once. Thread-safe. */
final class LeftOutRows {
    private static final Logger log = LoggerFactory.getLogger(LeftOutRows.class);
    private static final int REASON_LENGTH = 300;
    static final String TOO_MANY = "Too many accounts are left out";

    private final SiteStore here;
    private final AtomicIntegerArray room;

    /**
     * @param room as {@link Assignment#room}
     */
    LeftOutRows(SiteStore here, List<Integer> room) {
        this.here = here;
        this.room = new AtomicIntegerArray(room.stream().mapToInt(it -> it).toArray());
    }

    /** Ends work that a pause or a promotion has overtaken. */
    static void requireStandby(SiteStore here) {
        if (here.site().recent().role() != SiteRole.STANDBY) {
            throw new CancellationException("The site no longer follows");
        }
    }

    /** Why a failure leaves something out. Throws it if it concerns the whole pass. */
    static String reason(RuntimeException failure) {
        if (failure instanceof LinkFailure || failure instanceof CancellationException) {
            throw failure;
        }
        if (!(failure instanceof MailException)) {
            log.atWarn().setCause(failure).log("Standby cannot use what the primary has sent");
        }
        String text =
                (failure instanceof MailException
                                ? String.valueOf(failure.getMessage())
                                : failure.toString())
                        .replaceAll("\\p{Cntrl}", " ");
        return text.substring(0, Math.min(text.length(), REASON_LENGTH));
    }

    /** Reads the row again, as an earlier turn may have changed it since the pass began. */
    Row of(Assignment.Item item) {
        return new Row(item, item.isLeftOut() ? here.rows().leftOut(item.key()) : Optional.empty());
    }

    /** The row of one account or record. It is stored only while that is left out. */
    final class Row {
        private final Assignment.Item item;
        private Optional<LeftOut> stored;

        private Row(Assignment.Item item, Optional<LeftOut> stored) {
            this.item = item;
            this.stored = stored;
        }

        RecordKey key() {
            return item.key();
        }

        synchronized Optional<LeftOut> stored() {
            return stored;
        }

        /** Its own time of completeness if it is left out, or else that of its part. */
        Optional<Instant> complete() {
            return stored().map(LeftOut::complete).orElse(item.complete());
        }

        /** Stores how a turn has ended. What finds no room stays listed at the primary. */
        Assignment.Outcome end(Optional<LeftOut> next, Optional<ModSeq> reached) {
            if (!tryToStore(next)) {
                return Assignment.Outcome.unconfirmed(key(), Assignment.Ending.BEHIND);
            }
            Assignment.Ending ending =
                    stored().isPresent() ? Assignment.Ending.LEFT_OUT : Assignment.Ending.COMPLETE;
            return new Assignment.Outcome(key(), ending, reached.map(ModSeq::value));
        }

        /** As {@link #tryToStore}, but fails with {@code LIMIT} if there is no room. */
        void store(Optional<LeftOut> next) {
            if (!tryToStore(next)) {
                throw new MailException(MailError.LIMIT, TOO_MANY);
            }
        }

        /** Adds the row, unless there is one. */
        synchronized void storeIfAbsent(Optional<LeftOut> next) {
            store(stored.or(() -> next));
        }

        /**
         * Replaces or deletes the row, but keeps what an operator has stored meanwhile. Returns
         * false if the part leaves out too much.
         */
        private synchronized boolean tryToStore(Optional<LeftOut> next) {
            Optional<LeftOut> seen = stored;
            if (seen.equals(next)) {
                return true;
            }
            requireStandby(here);
            if (seen.isEmpty() && room.getAndDecrement(key().part()) <= 0) {
                return false;
            }
            stored = here.rows().updateLeftOut(key(), current -> merged(seen, current, next));
            next.ifPresent(row -> warnOfNewTrouble(seen, row));
            return true;
        }
    }

    /**
     * The row to store. If another writer has changed it since it was seen, this pass neither
     * deletes it, nor replaces the decision to discard the account.
     */
    private static Optional<LeftOut> merged(
            Optional<LeftOut> seen, Optional<LeftOut> current, Optional<LeftOut> next) {
        if (current.equals(seen) || current.isEmpty()) {
            return next;
        }

        return next.isEmpty() || current.get().isGivenUp() ? current : next;
    }

    private static void warnOfNewTrouble(Optional<LeftOut> seen, LeftOut next) {
        boolean hasSameCause = seen.isPresent() && seen.get().cause() == next.cause();
        if (!next.isUnderWay() && !hasSameCause) {
            log.atWarn()
                    .addKeyValue("name", next.name())
                    .addKeyValue("reason", next.reason())
                    .log("Standby leaves out an account or a record");
        }
    }
}
