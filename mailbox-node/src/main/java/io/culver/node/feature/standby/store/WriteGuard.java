package io.culver.node.feature.standby.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.peer.StandbyWork;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Reason;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteRole;
import java.util.function.Supplier;

/**
 * Lets only a primary change what is shipped, and lists each change for its standby. The guarded
 * ports pass their writes through it. Thread-safe.
 *
 * <p>A commit to a log is listed before it is written, see {@link #commit}. A change of a record is
 * listed after it is written and before it is acknowledged, see {@link #changeAndGet}. Nothing is
 * listed while the site has no standby.
 */
record WriteGuard(KnownSite site, ChangeList changes, LaterChanges later) {
    /** Returns the site. Fails with {@code UNAVAILABLE} if this thread may not write to it. */
    @CanIgnoreReturnValue
    Site requireWritable() {
        Site recent = site.recent();
        if (!mayWrite(recent)) {
            throw recent.refusal();
        }
        return recent;
    }

    private static boolean mayWrite(Site site) {
        if (StandbyWork.FOLLOWING.isCurrent()) {
            // A pass that a pause or a promotion has overtaken must write no more.
            return site.role() == SiteRole.STANDBY;
        }
        return site.serves() || StandbyWork.REMOVING.isCurrent();
    }

    /**
     * Writes a commit to an account's log, and returns the outcome.
     *
     * <p>Checks the role again after the position is stored. So once all nodes know of a demotion,
     * each commit that can still be appended has a position.
     *
     * @param base the head to which the commit is appended
     */
    <T> T commit(AccountId account, ModSeq base, Supplier<T> write) {
        if (requireWritable().standby().isPresent()) {
            changes.expect(account, base);
            requireWritable();
            return write.get();
        }
        T outcome = write.get();
        listAfterWrite(() -> RecordKey.of(account)); // a standby may have been added meanwhile
        return outcome;
    }

    /**
     * Changes a record, lists it as changed, and returns the outcome of the write.
     *
     * @param key is computed only if the site has a standby
     */
    @CanIgnoreReturnValue
    <T> T changeAndGet(Supplier<RecordKey> key, Supplier<T> write) {
        requireWritable();
        T outcome;
        try {
            outcome = write.get();
        } catch (MailException failure) {
            if (site.known().standby().isPresent()) {
                listAfterWrite(key); // a write that has failed may still have taken effect
            }
            throw failure;
        }
        listAfterWrite(key);
        return outcome;
    }

    /** The same for the record of an account. */
    <T> T changeAndGet(AccountId account, Supplier<T> write) {
        return changeAndGet(() -> RecordKey.of(account), write);
    }

    /** As {@link #changeAndGet(Supplier, Supplier)}, for a write without an outcome. */
    void change(Supplier<RecordKey> key, Runnable write) {
        Supplier<Boolean> withOutcome =
                () -> {
                    write.run();
                    return true;
                };
        changeAndGet(key, withOutcome);
    }

    /** The same for the record of an account. */
    void change(AccountId account, Runnable write) {
        change(() -> RecordKey.of(account), write);
    }

    /**
     * Lists a change, and then checks the role again: the standby may have taken over without the
     * change. As the write cannot be taken back, a failure here is an {@code OUTCOME_UNKNOWN}.
     */
    private void listAfterWrite(Supplier<RecordKey> key) {
        try {
            if (site.recent().standby().isPresent()) {
                changes.add(key.get());
            }
            requireWritable();
        } catch (MailException failure) {
            throw new MailException(
                    MailError.OUTCOME_UNKNOWN,
                    new Reason.AfterWrite(failure.reason()),
                    "The change may or may not last. " + failure.getMessage());
        }
    }
}
