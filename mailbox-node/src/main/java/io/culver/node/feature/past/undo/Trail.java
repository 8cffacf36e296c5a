package io.culver.node.feature.past.undo;

import io.culver.model.Flags;
import io.culver.model.MailboxId;
import org.jspecify.annotations.Nullable;

/** What one message that a program has touched would be without the program's changes. */
final class Trail {
    /** Its mailbox; null if the program made it, as a copy or a draft. */
    @Nullable MailboxId home;

    /** Its flags, with the changes of others. */
    Flags flags;

    /** The program's last copy of it. If the program expunges the message, that was a move. */
    @Nullable Trail copy;

    /** Whether others have moved it on, or copied it, from where the program had put it. */
    boolean isTakenOver;

    boolean isExpunged;

    Trail(@Nullable MailboxId home, Flags flags) {
        this.home = home;
        this.flags = flags;
    }

    /** Whether the program has moved it from its home to this mailbox. */
    boolean isDisplacedIn(MailboxId mailbox) {
        return home != null && !home.equals(mailbox);
    }
}
