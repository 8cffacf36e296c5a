package io.culver.node.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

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
}
