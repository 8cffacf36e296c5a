package io.culver.node.feature.transfer.move;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Writes the log of an account that comes from another store, entry by entry as it was there. */
final class ArrivingLog {
    private final AccountId account;
    private final AccountLog log;
    private final DeletionGuard guard;
    private final RandomGenerator random;

    /** Null before the first entry. */
    private @Nullable Head head;

    /** Replaces the log that the account has here, which must be closed. */
    ArrivingLog(AccountId account, AccountLog log, Destination here) {
        this.account = account;
        this.log = log;
        guard = here.owners().guard();
        random = here.random();
    }

    /** Appends entries. If they do not follow the last one, the log begins anew with them. */
    void append(AccountPart.Entries part) {
        Head end = head;
        if (end == null || !part.first().equals(end.seq().next())) {
            end = begin(part);
        }
        List<Octets> some = new ArrayList<>();
        long octets = 0;
        for (Octets entry : part.entries()) {
            boolean isFull = octets + entry.size() > MailboxLimits.COMMIT_OCTETS;
            if (!some.isEmpty() && (isFull || some.size() == MailboxLimits.COMMIT_ENTRIES)) {
                end = append(end, some);
                some.clear();
                octets = 0;
            }
            some.add(entry);
            octets += entry.size();
        }
        head = append(end, some);
    }

    private Head begin(AccountPart.Entries part) {
        AccountLog.close(log, account);
        guard.deleteLog(log, account);
        var floor = new ModSeq(part.first().value() - 1);
        EntryHash hash = EntryCodec.decode(part.entries().getFirst()).predecessor();
        Head beginning =
                floor.equals(ModSeq.ZERO)
                        ? Head.EMPTY
                        : new Head(
                                floor,
                                Optional.of(newCommit()),
                                Optional.of(hash),
                                Optional.empty(),
                                floor);
        log.create(account, beginning);
        return beginning;
    }

    private Head append(Head expected, List<Octets> entries) {
        var commit = new Commit(newCommit(), entries);
        for (int attempt = 0; attempt < CheckpointLimits.LOAD_ATTEMPTS; attempt++) {
            switch (log.append(account, expected, commit)) {
                case AppendOutcome.Appended(var next) -> {
                    return next;
                }
                case AppendOutcome.Lost _ -> throw notWritten();
                case AppendOutcome.Unknown _ -> {} // the same commit can be sent again
            }
        }
        throw notWritten();
    }

    private static MailException notWritten() {
        return new MailException(MailError.UNAVAILABLE, "The account's log could not be written");
    }

    /** Checks that the log ends as it should, and installs its checkpoint. */
    void finish(AccountPart.End end) {
        Head written = head;
        if (written == null
                || !written.seq().equals(end.head())
                || !written.hash().equals(end.hash())) {
            throw new MailException(
                    MailError.CORRUPTION, "The last entries of the account's log are missing");
        }
        if (end.checkpoint().isPresent()
                && !log.install(
                        account, Optional.empty(), end.checkpoint().get(), written.floor())) {
            throw notWritten();
        }
    }

    private CommitId newCommit() {
        return new CommitId(new UUID(random.nextLong(), random.nextLong()));
    }
}
