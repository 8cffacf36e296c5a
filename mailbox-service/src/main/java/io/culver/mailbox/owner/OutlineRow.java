package io.culver.mailbox.owner;

import io.culver.mailbox.codec.StoredOutline;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.RecentMarks;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is stored with the head of an account's log: an outline, and the marks of \Recent. The marks
 * stay valid when the outline is behind the head.
 */
record OutlineRow(AccountId account, AccountLog logs) {
    private static final Logger log = LoggerFactory.getLogger(OutlineRow.class);

    /** One read. */
    RecentMarks marks() {
        return logs.outlinedHead(account).map(this::decode).orElse(StoredOutline.NONE).marks();
    }

    /**
     * The present annotations of an open account: one read, and a second if the outline is behind
     * the head. Absent if it is further behind than that read reaches.
     */
    Optional<Annotations> annotations() {
        return logs.outlinedHead(account)
                .filter(it -> it.head().isOpen())
                .flatMap(it -> annotations(decode(it), it.head()));
    }

    private Optional<Annotations> annotations(StoredOutline stored, Head head) {
        AccountState state = stored.outline().state();
        Annotations annotations = state.annotations();
        if (stored.isAt(head.seq(), head.hash())) {
            return Optional.of(annotations);
        }
        long behind = head.seq().value() - state.seq().value();
        if (behind <= 0
                || behind > CheckpointLimits.LOG_PAGE_ENTRIES
                || head.floor().isAfter(state.seq())) {
            return Optional.empty();
        }
        var from =
                new Head(
                        state.seq(), head.commit(), stored.hash(), head.checkpoint(), head.floor());
        for (LogReader.Step step : new LogReader(account, logs).next(from, head)) {
            if (step.entry().change() instanceof Change.MetadataChanged it
                    && it.mailbox().isEmpty()) {
                annotations = annotations.with(it.values());
            }
            if (step.seq().equals(head.seq())) {
                return Optional.of(annotations);
            }
        }
        return Optional.empty();
    }

    private StoredOutline decode(OutlinedHead read) {
        try {
            return read.outline()
                    .map(it -> StoredOutline.decode(it, account))
                    .orElse(StoredOutline.NONE);
        } catch (MailException _) {
            return StoredOutline.NONE; // the next write replaces it
        }
    }

    /**
     * Stores an outline unless it is behind the head, and adds its marks to the stored ones.
     *
     * @return whether nothing was left to write. A write may get lost, so only the next call shows
     *     that it has succeeded
     */
    boolean write(StoredOutline own) {
        try {
            return logs.outlinedHead(account)
                    .filter(it -> it.head().isOpen())
                    .map(it -> write(own, it.head(), decode(it)))
                    .orElse(true);
        } catch (MailException failure) {
            log.atDebug()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log("Outline not stored; the next delivery loads the account");
            return false;
        }
    }

    private boolean write(StoredOutline own, Head head, StoredOutline stored) {
        RecentMarks marks = own.marks().plus(stored.marks()).withoutDeleted(own.outline().state());
        boolean isNewer =
                own.isAt(head.seq(), head.hash()) && !stored.isAt(head.seq(), head.hash());
        boolean hasMarks = marks.plus(stored.marks()).equals(stored.marks());
        if (isNewer || !hasMarks) {
            (isNewer ? own : stored)
                    .with(marks)
                    .encode(account)
                    .ifPresent(it -> logs.putOutline(account, head, it));
        }
        return hasMarks;
    }
}
