package io.culver.node.site.standby;

import io.culver.model.MailException;
import io.culver.node.site.link.LinkFailure;
import io.culver.node.site.link.RecordKey;
import io.culver.node.site.link.SiteLimits;
import io.culver.node.site.link.SiteRole;
import io.culver.node.site.store.Completeness;
import io.culver.node.site.store.KnownSite;
import io.culver.node.site.store.LeftOut;
import io.culver.node.site.store.SiteRows;
import io.culver.node.site.store.SiteStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The accounts and records that are {@link LeftOut} in the parts of one pass. It reads their rows
 * when the pass begins, and stores each change at once. Thread-safe.
 */
final class LeftOutRows {
    private static final Logger log = LoggerFactory.getLogger(LeftOutRows.class);
    private static final int REASON_LENGTH = 300;

    private final SiteRows rows;
    private final KnownSite site;
    private final Completeness before;
    private final Map<RecordKey, LeftOut> known = new ConcurrentHashMap<>();
    private final AtomicIntegerArray counts = new AtomicIntegerArray(SiteLimits.PARTS);

    LeftOutRows(SiteStore here, Completeness before, Set<Integer> parts) {
        rows = here.rows();
        site = here.site();
        this.before = before;
        for (int part : parts) {
            List<LeftOut> found = rows.leftOutOf(part);
            found.forEach(row -> known.put(row.key(), row));
            counts.set(part, found.size());
        }
    }

    /**
     * The few that this pass tries again: first those that only need time, then others at random.
     */
    List<RecordKey> retried(RandomGenerator random) {
        List<LeftOut> all = new ArrayList<>(known.values());
        Collections.shuffle(all, random);
        all.sort(Comparator.comparing(LeftOutRows::isTrouble));
        return all.stream().limit(SiteLimits.AT_ONCE / 2).map(LeftOut::key).toList();
    }

    /** False for a copy that only needs time. */
    private static boolean isTrouble(LeftOut row) {
        return row.cause() != LeftOut.Cause.UNFINISHED && row.cause() != LeftOut.Cause.DISCARDED;
    }

    /** Ends a pass that a pause or a promotion has overtaken. */
    void requireStandby() {
        if (site.recent().role() != SiteRole.STANDBY) {
            throw new CancellationException("The site no longer follows");
        }
    }

    int count(int part) {
        return counts.get(part);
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

    Row of(RecordKey key) {
        return new Row(key);
    }

    /** The row of one account or record. It is stored only while that is left out. */
    final class Row {
        private final RecordKey key;

        private Row(RecordKey key) {
            this.key = key;
        }

        RecordKey key() {
            return key;
        }

        Optional<LeftOut> stored() {
            return Optional.ofNullable(known.get(key));
        }

        /** Its own time of completeness if it is left out, or else that of its part. */
        Optional<Instant> complete() {
            return stored().map(LeftOut::complete).orElse(before.parts().get(key.part()).time());
        }

        /** Whether the time of completeness waits for this pass. */
        boolean holdsOthersUp() {
            return before.time().isPresent();
        }

        /**
         * Replaces or deletes the row, but keeps what an operator has stored meanwhile. Fails if
         * the part leaves out too much, so that its time of completeness does not advance.
         */
        void store(Optional<LeftOut> next) {
            Optional<LeftOut> seen = stored();
            if (seen.equals(next)) {
                return;
            }
            requireStandby();
            if (seen.isEmpty() && count(key.part()) >= SiteLimits.LEFT_OUT) {
                throw new LinkFailure("Too many accounts are left out");
            }
            Optional<LeftOut> now = rows.updateLeftOut(key, current -> merged(seen, current, next));
            now.ifPresentOrElse(row -> known.put(key, row), () -> known.remove(key));
            counts.addAndGet(key.part(), (now.isPresent() ? 1 : 0) - (seen.isPresent() ? 1 : 0));
            next.ifPresent(row -> warnOfNewTrouble(seen, row));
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
        boolean isDiscarded = current.get().cause() == LeftOut.Cause.DISCARDED;
        return next.isEmpty() || isDiscarded ? current : next;
    }

    private static void warnOfNewTrouble(Optional<LeftOut> seen, LeftOut next) {
        boolean hasSameCause = seen.isPresent() && seen.get().cause() == next.cause();
        if (isTrouble(next) && !hasSameCause) {
            log.atWarn()
                    .addKeyValue("name", next.name())
                    .addKeyValue("reason", next.reason())
                    .log("Standby leaves out an account or a record");
        }
    }
}
