package io.culver.mailbox.owner;

import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.RecentChanges;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.EmailId;
import io.culver.model.Life;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Finds the email ids under which an account may have contents, also if its log is damaged. */
record ReservedEmails(AccountId account, OwnerEnvironment environment) {
    /** Ascending. */
    List<Lives.Emails> ranges(Head head) {
        Lives lives = unlessDamaged(() -> lives(head), () -> Lives.FIRST);
        long first = lives.later().isEmpty() ? 1 : lives.later().getLast().firstEmail().value();
        return lives.emailsBelow(
                unlessDamaged(
                        () -> endFromLog(head), () -> endFromContents(first, largestGap(head))));
    }

    /**
     * A cluster's backup can have contents that are newer than its log. Under legal hold, the
     * restore leaves them.
     */
    List<Lives.Emails> skipped(Head head) {
        List<Lives.Emails> all = new ArrayList<>();
        for (Life life : unlessDamaged(() -> lives(head), () -> Lives.FIRST).later()) {
            long first = life.skippedEmail().value();
            // An account can have thousands of lives after gaps, so these cost one read each.
            int unused =
                    life.isAfterGap()
                            ? RetentionLimits.SWEPT_AT_ONCE
                            : BackupLimits.UNUSED_EMAIL_IDS;
            all.add(new Lives.Emails(first, endFromContents(first, unused)));
        }
        return all;
    }

    /**
     * Sweeps have left no chunk without a meta below this id. A restore, which begins a life, can
     * bring such chunks back.
     */
    long firstUnswept(Head head) {
        return unlessDamaged(
                () ->
                        head.checkpoint()
                                .flatMap(this::swept)
                                .map(new CheckpointReader(account, environment)::nextEmail)
                                .map(EmailId::value)
                                .orElse(1L),
                () -> 1L);
    }

    /** A checkpoint all of whose changes are swept. */
    private Optional<Checkpoint> swept(Checkpoint newest) {
        CheckpointRoot root = new CheckpointReader(account, environment).root(newest);
        RetainedPast past = root.retained();
        Checkpoint oldest =
                past.bases().stream()
                        .findFirst()
                        .map(it -> new Checkpoint(it.seq(), it.root()))
                        .orElse(newest);
        return Optional.of(oldest)
                .filter(it ->
                        !it.seq().isAfter(past.swept())
                                && root.counters().lives().deliberate().isEmpty());
    }

    static List<EmailId> emailsBefore(long end, long first) {
        return LongStream.range(Math.max(first, end - RetentionLimits.SWEPT_AT_ONCE), end)
                .mapToObj(EmailId::new)
                .toList();
    }

    private static <T> T unlessDamaged(Supplier<T> read, Supplier<T> otherwise) {
        try {
            return read.get();
        } catch (MailException failure) {
            if (failure.error() != MailError.CORRUPTION || failure.has(Cause.NEWER_FORMAT)) {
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

    /** An account has no more unused ids in a row than all entries of its log can have reserved. */
    private static long largestGap(Head head) {
        long entries = Math.min(head.seq().value(), RetentionLimits.UNUSED_EMAIL_IDS);
        long reserved = entries * MailboxLimits.RESERVED_EMAIL_IDS;
        return Math.min(reserved + BackupLimits.UNUSED_EMAIL_IDS, RetentionLimits.UNUSED_EMAIL_IDS);
    }

    /** The end of the last batch of ids in which a content is found. */
    private long endFromContents(long first, long largestGap) {
        long end = first;
        while (true) {
            OptionalLong next =
                    environment.contents().firstId(account, end, end + inBatches(largestGap));
            if (next.isEmpty()) {
                return end;
            }
            end += inBatches(next.getAsLong() + 1 - end);
        }
    }

    private static long inBatches(long ids) {
        return Math.ceilDiv(ids, RetentionLimits.SWEPT_AT_ONCE) * RetentionLimits.SWEPT_AT_ONCE;
    }
}
