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

/** What some parts leave out, during one pass. Thread-safe. */
final class Exceptions {
    private static final Logger log = LoggerFactory.getLogger(Exceptions.class);
    private static final int REASON_LENGTH = 300;

    private final SiteRows rows;
    private final KnownSite site;
    private final Completeness before;
    private final Map<RecordKey, LeftOut> known = new ConcurrentHashMap<>();
    private final AtomicIntegerArray counts = new AtomicIntegerArray(SiteLimits.PARTS);

    Exceptions(SiteStore here, Completeness before, Set<Integer> parts) {
        rows = here.rows();
        site = here.site();
        this.before = before;
        for (int part : parts) {
            List<LeftOut> found = rows.leftOutOf(part);
            found.forEach(it -> known.put(it.key(), it));
            counts.set(part, found.size());
        }
    }

    /** Those that only need time, and a few of the others. */
    List<RecordKey> retried(RandomGenerator random) {
        List<LeftOut> all = new ArrayList<>(known.values());
        Collections.shuffle(all, random);
        all.sort(
                Comparator.comparing(it ->
                        it.cause() != LeftOut.Cause.UNFINISHED
                                && it.cause() != LeftOut.Cause.DISCARDED));
        return all.stream().limit(SiteLimits.AT_ONCE / 2).map(LeftOut::key).toList();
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

    /** The exception for one account or record. */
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

        Optional<Instant> complete() {
            return stored().map(LeftOut::complete).orElse(before.parts().get(key.part()).time());
        }

        /** Whether the time of completeness waits for this pass. */
        boolean holdsOthersUp() {
            return before.time().isPresent();
        }

        /**
         * Keeps what an operator has stored meanwhile. Fails if the part has too many exceptions,
         * and its time must stand still.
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
            Optional<LeftOut> now =
                    rows.leaveOut(
                            key,
                            row ->
                                    row.equals(seen)
                                            ? next
                                            : row.filter(it ->
                                                            next.isEmpty()
                                                                    || it.cause()
                                                                            == LeftOut.Cause
                                                                                    .DISCARDED)
                                                    .or(() -> next));
            now.ifPresentOrElse(it -> known.put(key, it), () -> known.remove(key));
            counts.addAndGet(key.part(), (now.isPresent() ? 1 : 0) - (seen.isPresent() ? 1 : 0));
            next.filter(it ->
                            it.cause() != LeftOut.Cause.UNFINISHED
                                    && it.cause() != LeftOut.Cause.DISCARDED
                                    && !seen.map(LeftOut::cause).equals(Optional.of(it.cause())))
                    .ifPresent(it ->
                            log.atWarn()
                                    .addKeyValue("name", it.name())
                                    .addKeyValue("reason", it.reason())
                                    .log("Standby leaves out an account or a record"));
        }
    }
}
