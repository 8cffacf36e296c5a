package io.culver.mailbox.owner;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.codec.RetainedPast.SweepPosition;
import io.culver.mailbox.codec.Superseded;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.time.Clocks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes contents that left the last mailbox longer ago than the retention, and email ids that
 * were reserved as long ago and never used.
 *
 * <p>The next checkpoint records up to which change contents were deleted, and only then drops that
 * part of the past. So after a crash the same contents are deleted again, which does no harm. Two
 * nodes may sweep at once. Deleted contents cannot be needed again: COPY requires a message in a
 * mailbox, and restoring from that time has been refused for at least half an hour.
 */
final class Sweeper {
    private static final Logger log = LoggerFactory.getLogger(Sweeper.class);

    private final AccountId account;
    private final OwnerEnvironment environment;
    private final Retention retention;

    Sweeper(AccountId account, OwnerEnvironment environment, Retention retention) {
        this.account = account;
        this.environment = environment;
        this.retention = retention;
    }

    /**
     * The result of a sweep.
     *
     * @param upTo the change up to which the past need not be kept any more
     * @param hidden a later change if a legal hold keeps the past up to it
     * @param hasLostMail whether messages were deleted or hidden, also by an earlier attempt
     * @param isComplete whether all is deleted that is past the retention
     */
    record Swept(
            ModSeq upTo,
            ModSeq hidden,
            boolean hasLostMail,
            boolean isComplete,
            SweepPosition position) {
        Swept(ModSeq upTo, ModSeq hidden, boolean hasLostMail, boolean isComplete) {
            this(upTo, hidden, hasLostMail, isComplete, SweepPosition.NONE);
        }

        static Swept unfinished(ModSeq before, SweepPosition position) {
            return new Swept(before, before, false, false, position);
        }

        static Swept postponed(ModSeq before) {
            return new Swept(before, before, false, false);
        }
    }

    /**
     * Sweeps up to the last change that is old enough, as far as its time is known from the
     * checkpoints and the last entry.
     *
     * @param head as read just now
     * @throws MailException {@code CORRUPTION}; after any other failure the next checkpoint sweeps
     *     again
     */
    Swept sweep(Head head, InstalledCheckpoint stored) {
        ModSeq swept = stored.retained().swept();
        try {
            ModSeq end = end(head, stored);
            if (!end.isAfter(swept)) {
                return new Swept(end, end, false, true);
            }
            if (environment.guard().isPaused(account)) {
                return Swept.postponed(swept);
            }
            return environment.guard().keeps(account)
                    ? hide(head, stored.retained(), end)
                    : environment.metrics().timeSweep(() -> resume(head, stored.retained(), end));
        } catch (RuntimeException failure) {
            if (failure instanceof MailException it && it.error() == MailError.CORRUPTION) {
                throw failure; // a checkpoint must not drop what is needed for the repair
            }
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log("Sweeping failed; the next checkpoint retries it");
            environment.metrics().sweepFailed();
            return Swept.unfinished(swept, stored.retained().position());
        }
    }

    /**
     * Instead of a sweep under legal hold: does all that users could notice, and deletes no mail.
     * Otherwise a reply would still find the thread of a message that should be gone.
     */
    Swept hide(Head head, RetainedPast past, ModSeq end) {
        if (!end.isAfter(past.hidden())) {
            return Swept.postponed(past.swept());
        }
        var gone = new SweptContents(past.hidden(), end);
        gone.finish(new PastReader(account, environment, head).replayShown(Optional.empty(), gone));
        gone.emails.andNot(gone.unused);
        // The newest ones, as they get the replies.
        gone.emails
                .reverseStream()
                .limit(RetentionLimits.SWEPT_CONTENTS)
                .mapToObj(EmailId::new)
                .gather(Gatherers.windowFixed(RetentionLimits.SWEPT_AT_ONCE))
                .forEach(some ->
                        environment.contents().unlink(account, some.reversed(), gone.present));
        return new Swept(past.swept(), end, !gone.emails.isEmpty(), false);
    }

    /**
     * Deletes all contents that were expunged up to {@code end}, however recently. Spares unused
     * email ids, as an APPEND may be under way.
     */
    void sweepExpunged(Head head, ModSeq swept, ModSeq end) {
        if (!end.isAfter(swept)) {
            return;
        }
        SweptContents gone = gone(head, swept, end);
        gone.emails.andNot(gone.unused);
        List<EmailId> some = new ArrayList<>();
        for (LongIterator each = gone.emails.getLongIterator(); each.hasNext(); ) {
            some.add(new EmailId(each.next()));
            if (some.size() == RetentionLimits.SWEPT_AT_ONCE || !each.hasNext()) {
                environment
                        .metrics()
                        .swept(environment.contents().sweep(account, some, gone.present));
                some.clear();
            }
        }
    }

    /**
     * Whether there may be contents to delete, or old changes need a checkpoint to be swept later:
     * an account that only gets mail may have none for months.
     */
    boolean isDue(Head head, InstalledCheckpoint stored) {
        ModSeq end = end(head, stored);
        DeletionGuard guard = environment.guard();
        return (end.isAfter(stored.retained().hidden()) && !guard.isPaused(account))
                || (end.isAfter(stored.retained().swept()) && guard.allowsSweeping(account))
                || hasOldTail(head, stored)
                || hasExpiredObjects(stored.superseded());
    }

    private boolean hasExpiredObjects(Superseded superseded) {
        return superseded.needsCheckpoint()
                && superseded.kept(ObjectDeletions.now(environment)).isEmpty();
    }

    private boolean hasOldTail(Head head, InstalledCheckpoint stored) {
        Instant oldest = retention.oldestKept();
        ModSeq checkpoint = stored.checkpoint().map(Checkpoint::seq).orElse(ModSeq.ZERO);
        return head.seq().isAfter(checkpoint)
                && stored.time().filter(it -> it.isAfter(oldest)).isEmpty()
                && !timeAfter(checkpoint).isAfter(oldest);
    }

    /**
     * A position holds only for the changes with which its sweep began, so those are finished
     * first.
     */
    private Swept resume(Head head, RetainedPast past, ModSeq due) {
        SweepPosition stored = past.position();
        SweepPosition from =
                stored.end().isAfter(past.swept()) && !stored.end().isAfter(due)
                        ? stored
                        : new SweepPosition(due, 0);
        ModSeq end = from.end();
        SweptContents gone = gone(head, past.swept(), end);
        boolean hasMail = gone.emails.getLongCardinality() > gone.unused.getLongCardinality();
        return delete(gone, from.email())
                .map(last -> Swept.unfinished(past.swept(), new SweepPosition(end, last.value())))
                .orElseGet(() -> new Swept(end, end, hasMail, end.equals(due)));
    }

    private ModSeq end(Head head, InstalledCheckpoint stored) {
        Instant oldest = retention.oldestKept();
        ModSeq end = overdue(stored);
        for (RetainedPast.BaseCheckpoint it : stored.retained().bases()) {
            end = it.time().isAfter(oldest) ? end : end.max(it.seq());
        }
        ModSeq checkpoint = stored.checkpoint().map(Checkpoint::seq).orElse(ModSeq.ZERO);
        boolean isCheckpointOld =
                stored.checkpoint().isEmpty()
                        || stored.time().filter(it -> !it.isAfter(oldest)).isPresent();
        if (!isCheckpointOld) {
            return end;
        }
        boolean hasYoungTail = head.seq().isAfter(checkpoint) && lastChange(head).isAfter(oldest);
        return end.max(hasYoungTail ? checkpoint : head.seq());
    }

    /** What a legal hold has hidden is due, also if the retention has grown since. */
    private ModSeq overdue(InstalledCheckpoint stored) {
        RetainedPast past = stored.retained();
        Instant oldest =
                environment
                        .steady()
                        .ago(RetentionLimits.LEAST_AGE.plus(RetentionLimits.SWEEP_DELAY));
        Optional<Instant> time =
                past.bases().stream()
                        .filter(it -> !past.hidden().isAfter(it.seq()))
                        .map(RetainedPast.BaseCheckpoint::time)
                        .findFirst()
                        .or(stored::time);
        return time.filter(oldest::isAfter).isPresent() ? past.hidden() : past.swept();
    }

    private Instant lastChange(Head head) {
        return timeAfter(new ModSeq(head.seq().value() - 1));
    }

    /** The time of the entry after this one. */
    private Instant timeAfter(ModSeq before) {
        List<LogEntry> last = environment.log().entries(account, before, 1);
        if (last.isEmpty()) {
            throw LogReader.broken("The log ends before its head");
        }
        return EntryCodec.decode(last.getFirst().entry()).entry().time();
    }

    /**
     * Contents and reserved ids of the entries after {@code swept} up to {@code end} that no later
     * state refers to.
     */
    private SweptContents gone(Head head, ModSeq swept, ModSeq end) {
        SweptContents gone = new SweptContents(swept, end);
        gone.finish(new PastReader(account, environment, head).replay(Optional.empty(), gone));
        return gone;
    }

    /**
     * Deletes those after an id, as many as one checkpoint may. If some are left, returns the last
     * that it has deleted.
     */
    private Optional<EmailId> delete(SweptContents gone, long after) {
        Instant end =
                Clocks.monotonic(environment.clock()).instant().plus(RetentionLimits.SWEEP_TIME);
        Iterator<List<EmailId>> batches =
                gone.emails.stream()
                        .filter(it -> it > after)
                        .mapToObj(EmailId::new)
                        .gather(Gatherers.windowFixed(RetentionLimits.SWEPT_AT_ONCE))
                        .iterator();
        for (long deleted = 0; batches.hasNext(); ) {
            List<EmailId> some = batches.next();
            int count = environment.contents().sweep(account, some, gone.present);
            environment
                    .contents()
                    .deleteWithoutMeta(
                            account,
                            some.stream().filter(it -> gone.unused.contains(it.value())).toList());
            environment.metrics().swept(count);
            deleted += count;
            if (batches.hasNext()
                    && (deleted >= RetentionLimits.SWEPT_CONTENTS
                            || Clocks.monotonic(environment.clock()).instant().isAfter(end))) {
                return Optional.of(some.getLast());
            }
        }
        return Optional.empty();
    }

    /** Collects contents that are not referred to any more, while replaying the past. */
    private static final class SweptContents implements PastVisitor {
        private final ModSeq swept;
        private final ModSeq end;
        private final Roaring64Bitmap emails = new Roaring64Bitmap();

        /** Reserved email ids that no entry used. */
        private final Roaring64Bitmap unused = new Roaring64Bitmap();

        /** The account at the end of the replay. */
        private AccountState present = AccountState.EMPTY;

        private boolean hasBegun;
        private boolean hasEnded;

        SweptContents(ModSeq swept, ModSeq end) {
            this.swept = swept;
            this.end = end;
        }

        @Override
        public boolean visit(AccountState before, ModSeq seq, Entry entry) {
            if (!seq.isAfter(swept)) {
                return true;
            }
            if (!hasBegun) {
                hasBegun = true;
                emails.or(NewContents.of(before));
            }
            List<NewMessage> contents = entry.change().contents();
            if (!seq.isAfter(end)) {
                contents.forEach(this::appended);
                if (entry.change() instanceof Change.EmailIdsReserved it) {
                    reserved(it.first().value(), it.count());
                }
                return true;
            }
            if (!hasEnded) {
                hasEnded = true;
                emails.andNot(NewContents.of(before));
            }
            contents.forEach(it -> emails.removeLong(it.email().value()));
            return true;
        }

        /**
         * Adds the ids one by one. Most blocks have a single id, for which the library's {@code
         * addRange} loops up to 65,536 times.
         */
        private void reserved(long first, int count) {
            for (long id = first; id < first + count; id++) {
                emails.addLong(id);
                unused.addLong(id);
            }
        }

        void finish(AccountState now) {
            emails.andNot(NewContents.of(now));
            unused.and(emails);
            present = now;
        }

        private void appended(NewMessage message) {
            emails.addLong(message.email().value());
            unused.removeLong(message.email().value());
        }
    }
}
