package io.culver.node.site.store;

import io.culver.mailbox.peer.StandbyWork;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.site.link.RecordKey;
import io.culver.node.site.link.SiteRole;
import java.util.function.Supplier;

/** Lets only a primary change what is shipped, and lists each change for its standby. */
record WriteGuard(KnownSite site, ChangeList changes) {
    Site requireWritable() {
        Site now = site.recent();
        if (!mayWrite(now)) {
            throw now.refusal();
        }
        return now;
    }

    private static boolean mayWrite(Site site) {
        return StandbyWork.FOLLOWING.isCurrent()
                ? site.role() == SiteRole.STANDBY
                : site.serves() || StandbyWork.REMOVING.isCurrent();
    }

    /**
     * Checks the role after the position is stored. So once all nodes know of a demotion, each
     * commit that can still be appended has a position.
     */
    <T> T commit(AccountId account, ModSeq base, Supplier<T> write) {
        if (requireWritable().standby().isPresent()) {
            changes.expect(account, base);
            var _ = requireWritable();
            return write.get();
        }
        T outcome = write.get();
        list(() -> RecordKey.of(account)); // a standby may have been added meanwhile
        return outcome;
    }

    <T> T record(Supplier<RecordKey> key, Supplier<T> write) {
        var _ = requireWritable();
        T outcome;
        try {
            outcome = write.get();
        } catch (MailException failure) {
            if (site.known().standby().isPresent()) {
                list(key); // it may have been made
            }
            throw failure;
        }
        list(key);
        return outcome;
    }

    void change(Supplier<RecordKey> key, Runnable write) {
        var _ =
                record(
                        key,
                        () -> {
                            write.run();
                            return true;
                        });
    }

    <T> T record(AccountId account, Supplier<T> write) {
        return record(() -> RecordKey.of(account), write);
    }

    void change(AccountId account, Runnable write) {
        change(() -> RecordKey.of(account), write);
    }

    private void list(Supplier<RecordKey> key) {
        try {
            if (site.recent().standby().isPresent()) {
                changes.add(key.get());
            }
            var _ = requireWritable();
        } catch (MailException failure) {
            throw new MailException(
                    MailError.OUTCOME_UNKNOWN,
                    "The change may or may not last. " + failure.getMessage());
        }
    }
}
