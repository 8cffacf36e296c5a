package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Origin;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** An entry of the log, with the state before it. */
public record PastChange(AccountState before, ModSeq seq, Entry entry) {
    public Instant time() {
        return entry.time();
    }

    /** The mailbox of this name and all below it, parents first. */
    public List<MailboxState> tree(MailboxName root) {
        return before.mailboxes().stream()
                .filter(it -> it.name().equals(root) || it.name().isBelow(root))
                .sorted(Comparator.comparing(MailboxState::name))
                .toList();
    }

    /** Whether messages that it expunges from this mailbox have expired. */
    public boolean isExpiryIn(MailboxState mailbox) {
        // Versions before 0.4 did not record it, and their rounds had no origin.
        return (entry.change() instanceof Change.MessagesExpunged it && it.isExpiry())
                || (entry.origin() instanceof Origin.Unknown
                        && DiscardedMail.declaredKindOf(before, mailbox.name()).isPresent());
    }

    /** The rows that it takes back, if it is a part of an undo. */
    public Optional<Origin.Undone> undoes() {
        return entry.origin() instanceof Origin.Operator it ? it.undoes() : Optional.empty();
    }
}
