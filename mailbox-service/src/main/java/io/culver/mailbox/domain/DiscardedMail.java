package io.culver.mailbox.domain;

import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import java.util.Optional;

/** Says which mailboxes hold discarded mail: Trash, Junk, and those below them. RFC 6154 §2 */
public final class DiscardedMail {
    private DiscardedMail() {}

    /**
     * {@code TRASH} or {@code JUNK}; absent for other mailboxes. A mailbox without a special use
     * counts as the nearest one above it that has one.
     */
    public static Optional<SpecialUse> kindOf(AccountState state, MailboxState mailbox) {
        Optional<SpecialUse> use = mailbox.use();
        Optional<MailboxName> above = mailbox.name().parent();
        while (use.isEmpty() && above.isPresent()) {
            use = state.mailbox(above.get()).flatMap(MailboxState::use);
            above = above.get().parent();
        }
        return use.filter(it -> it == SpecialUse.TRASH || it == SpecialUse.JUNK);
    }
}
