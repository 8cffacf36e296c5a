package io.culver.mailbox.standing;

import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.AclEntry;

/** An entry of a mailbox's access control list that gives no rights at present. */
public record PausedShare(MailboxState mailbox, AclEntry entry) {
    public Confirmable confirmable() {
        return Confirmable.of(mailbox.id(), entry);
    }
}
