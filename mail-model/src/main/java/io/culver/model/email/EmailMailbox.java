package io.culver.model.email;

import io.culver.model.ListedMailbox;
import io.culver.model.MailboxId;
import java.util.Optional;

/**
 * A mailbox that exists, and that the user may look up. RFC 8621 §2
 *
 * @param parent absent at the top, and if the user may not know it
 */
public record EmailMailbox(
        ListedMailbox listed, Optional<MailboxId> parent, int sortOrder, Counts counts) {
    /** Of the emails that the user may read. */
    public record Counts(long emails, long unreadEmails, long threads, long unreadThreads) {
        public static final Counts NONE = new Counts(0, 0, 0, 0);
    }

    public MailboxId id() {
        return listed.id().orElseThrow();
    }
}
