package io.culver.mailbox.owner;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.OriginRecord;
import io.culver.mailbox.domain.RecentChanges;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads one account's log and checks it against the hash chain: each entry has the hash of the one
 * before it, and the head that of the last one. A gap, a fork, or an entry of another account or
 * position is {@code CORRUPTION}.
 */
final class LogReader {
    private final AccountId account;
    private final AccountLog log;

    LogReader(AccountId account, AccountLog log) {
        this.account = account;
        this.log = log;
    }

    /** A verified entry. */
    record Step(
            ModSeq seq, CommitId commit, EntryHash hash, EntryCodec.Linked linked, Octets stored) {
        Entry entry() {
            return linked.entry();
        }

        /**
         * The state after this entry. Each entry was created to be applied to the state before it;
         * if that fails, the log is damaged.
         */
        AccountState applyTo(AccountState state) {
            try {
                return state.apply(entry(), seq);
            } catch (IllegalStateException | IllegalArgumentException _) {
                throw broken("A log entry cannot be applied to the state before it");
            }
        }

        RecentChanges.Committed committed() {
            return new RecentChanges.Committed(
                    seq,
                    entry().op(),
                    entry().actor(),
                    entry().change(),
                    stored.size(),
                    linked.predecessor(),
                    OriginRecord.in(entry()));
        }
    }

    /**
     * The next entries, at least one; may include entries after {@code end}.
     *
     * @param from a verified position in the log
     * @param end a later head
     */
    List<Step> next(Head from, Head end) {
        return read(from.seq(), Optional.of(from.predecessor(account)), end);
    }

    /**
     * The next entries after {@code since}, at least one. {@code since} must be before {@code end}
     * and not below the floor.
     */
    List<Step> after(ModSeq since, Head end) {
        return read(since, Optional.empty(), end);
    }

    /**
     * The changes after {@code since}, which must not be below the floor, up to a verified head.
     */
    RecentChanges history(ModSeq since, Head end) {
        RecentChanges history = RecentChanges.beginningAfter(since);
        ModSeq last = since;
        Optional<EntryHash> hash = Optional.empty();
        while (end.seq().isAfter(last)) {
            for (Step step : read(last, hash, end)) {
                if (!step.seq().isAfter(end.seq())) {
                    history = history.plus(step.committed());
                }
                last = step.seq();
                hash = Optional.of(step.hash());
            }
        }
        return history;
    }

    /**
     * Reads a page of entries.
     *
     * @param hash of the entry at {@code since}; if absent, the first entry's link to it is not
     *     checked
     */
    private List<Step> read(ModSeq since, Optional<EntryHash> hash, Head end) {
        List<LogEntry> page = log.entries(account, since, CheckpointLimits.LOG_PAGE_ENTRIES);
        if (page.isEmpty()) {
            throw broken("The log ends before its head");
        }
        List<Step> steps = new ArrayList<>(page.size());
        ModSeq last = since;
        Optional<EntryHash> before = hash;
        for (LogEntry it : page) {
            EntryCodec.Linked linked = EntryCodec.decode(it.entry());
            boolean follows = linked.predecessor().equals(before.orElse(linked.predecessor()));
            if (!it.seq().equals(last.next()) || !follows) {
                throw broken("A log entry does not follow the one before it");
            }
            last = it.seq();
            before = Optional.of(EntryHash.of(it.entry()));
            if (last.equals(end.seq()) && !before.equals(end.hash())) {
                throw broken("The last log entry is not the one that the head names");
            }
            steps.add(new Step(last, it.commit(), before.get(), linked, it.entry()));
        }
        return steps;
    }

    /** Fails if two heads at the same sequence number name different entries. */
    static void requireNoFork(Head one, Head other) {
        if (one.seq().equals(other.seq()) && !one.endsAtSameEntryAs(other)) {
            throw broken("The log differs from the one that this node has read");
        }
    }

    static MailException broken(String text) {
        return new MailException(MailError.CORRUPTION, text);
    }
}
