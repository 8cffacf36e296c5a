package io.culver.mailbox.watch;

import io.culver.model.AccountId;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import java.util.HashSet;
import java.util.Set;

/** What a front end learns from its {@link Watch}. */
public sealed interface Notice {
    /**
     * A change of an account.
     *
     * @param seq the account's last change
     * @param mailboxes that changed since the previous notice
     * @param since when this began to wait, as {@link System#nanoTime}
     */
    record Changed(AccountId account, ModSeq seq, Set<MailboxId> mailboxes, long since)
            implements Notice {
        Changed and(Changed later) {
            Set<MailboxId> both = new HashSet<>(mailboxes);
            both.addAll(later.mailboxes);
            return new Changed(account, later.seq.isAfter(seq) ? later.seq : seq, both, since);
        }
    }

    /** The front end must disconnect these sessions. */
    record SessionsEnd(SessionFilter filter, SessionEndReason reason) implements Notice {}

    /**
     * The front end is asked for its sessions.
     *
     * @param query identifies the response
     * @param after the cursor that the previous page returned, or 0
     */
    record SessionsWanted(long query, SessionFilter filter, long after) implements Notice {}
}
