package io.culver.mailbox.owner;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.RecentChanges;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Life;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.storage.codec.ChecksummedFrame;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Deletes all data of a deleted account: first its contents, then the log, without which the
 * contents could not be found, then the checkpoint objects, which can be found without the log. So
 * the removal can be repeated after a failure at any point.
 */
final class AccountRemover {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final Runnable pause;

    AccountRemover(AccountId account, OwnerEnvironment environment, Runnable pause) {
        this.account = account;
        this.environment = environment;
        this.pause = pause;
    }

    /**
     * Does nothing if the log is not closed, as the account is in use again. Fails as {@link
     * DeletionGuard#require}.
     */
    void remove() {
        Optional<Head> head = environment.log().head(account);
        if (head.isPresent()) {
            if (!head.get().isClosed()) {
                return;
            }
            deleteContents(head.get());
            environment.guard().deleteLog(environment.log(), account);
        }
        List<ObjectId> objects = environment.snapshots().list(account);
        if (!objects.isEmpty()) {
            environment.snapshots().delete(account, objects);
        }
    }

    /** Deletes the contents that a closed log names, and keeps the rest for {@link #remove}. */
    void removeContents() {
        environment.log().head(account).filter(Head::isClosed).ifPresent(this::deleteContents);
    }

    /**
     * Deletes the newest contents first. After an interruption, a search from the first id then
     * still finds those that are left.
     */
    private void deleteContents(Head head) {
        Lives lives = unlessDamaged(() -> lives(head), () -> Lives.FIRST);
        long first = lives.later().isEmpty() ? 1 : lives.later().getLast().firstEmail().value();
        long end =
                unlessDamaged(
                        () -> endFromLog(head),
                        () -> endFromContents(first, RetentionLimits.UNUSED_EMAIL_IDS));
        lives.later().forEach(this::deleteSkipped);
        lives.emailsBelow(end).reversed().forEach(this::delete);
        environment.contents().forget(account);
    }

    /**
     * A cluster's backup can have contents that are newer than its log. Under legal hold, the
     * restore leaves them.
     */
    private void deleteSkipped(Life life) {
        long first = life.skippedEmail().value();
        delete(new Lives.Emails(first, endFromContents(first, BackupLimits.UNUSED_EMAIL_IDS)));
    }

    private void delete(Lives.Emails range) {
        for (long to = range.to(); to > range.from(); to -= RetentionLimits.SWEPT_AT_ONCE) {
            int deleted = environment.contents().deleteAll(account, emailsBefore(to, range.from()));
            environment.metrics().swept(deleted);
            pause.run();
        }
    }

    private static List<EmailId> emailsBefore(long end, long first) {
        return LongStream.range(Math.max(first, end - RetentionLimits.SWEPT_AT_ONCE), end)
                .mapToObj(EmailId::new)
                .toList();
    }

    /** The log of a deleted account will not be repaired. */
    private static <T> T unlessDamaged(Supplier<T> read, Supplier<T> otherwise) {
        try {
            return read.get();
        } catch (MailException failure) {
            if (failure.error() != MailError.CORRUPTION || ChecksummedFrame.isNewer(failure)) {
                throw failure;
            }
            return otherwise.get();
        }
    }

    private Lives lives(Head head) {
        return head.checkpoint()
                .map(new CheckpointReader(account, environment)::root)
                .map(it -> it.counters().lives())
                .orElse(Lives.FIRST);
    }

    /** The first email id that was never reserved. */
    private long endFromLog(Head head) {
        Optional<Checkpoint> checkpoint = head.checkpoint();
        ModSeq since = checkpoint.map(Checkpoint::seq).orElse(ModSeq.ZERO);
        long end =
                checkpoint
                        .map(new CheckpointReader(account, environment)::nextEmail)
                        .map(EmailId::value)
                        .orElse(1L);
        RecentChanges tail = new LogReader(account, environment.log()).history(since, head);
        for (RecentChanges.Committed it : tail.changesAfter(since)) {
            if (it.change() instanceof Change.EmailIdsReserved(EmailId first, int count)) {
                end = first.value() + count;
            }
        }
        return end;
    }

    /** The first email id after the contents that are found. */
    private long endFromContents(long first, int largestGap) {
        long end = first;
        for (long to = end; to < end + largestGap; ) {
            to += RetentionLimits.SWEPT_AT_ONCE;
            if (environment.contents().isAny(account, emailsBefore(to, first))) {
                end = to;
            }
        }
        return end;
    }
}
