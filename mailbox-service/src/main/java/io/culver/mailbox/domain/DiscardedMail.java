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
        return kindOf(state, mailbox.use(), mailbox.name().parent());
    }

    /** The same for a mailbox that has this name, or would have. */
    public static Optional<SpecialUse> kindOf(AccountState state, MailboxName name) {
        return kindOf(state, Optional.empty(), Optional.of(name));
    }

    /** Whether a mailbox of this name is the trash, or would be in it. */
    public static boolean isInTrash(AccountState state, MailboxName name) {
        return kindOf(state, name).equals(Optional.of(SpecialUse.TRASH));
    }

    private static Optional<SpecialUse> kindOf(
            AccountState state, Optional<SpecialUse> own, Optional<MailboxName> next) {
        Optional<SpecialUse> use = own;
        Optional<MailboxName> above = next;
        while (use.isEmpty() && above.isPresent()) {
            use = state.mailbox(above.get()).flatMap(MailboxState::use);
            above = above.get().parent();
        }
        return use.filter(it -> it == SpecialUse.TRASH || it == SpecialUse.JUNK);
    }
}
