package io.culver.model.email;

import io.culver.model.MailboxId;
import java.util.Optional;

/**
 * What becomes of one mailbox. Absent properties stay. RFC 8621 §2.5
 *
 * @param id absent for a new one
 * @param name its last level
 * @param role empty for none
 */
public record MailboxEdit(
        Kind kind,
        Optional<MailboxId> id,
        Optional<String> name,
        Optional<Parent> parent,
        Optional<String> role,
        Optional<Integer> sortOrder,
        Optional<Boolean> isSubscribed) {
    /** The names are sent. */
    public enum Kind {
        CREATE,
        UPDATE,
        DESTROY,
        DESTROY_WITH_EMAILS
    }

    /** A mailbox, or the top. */
    public record Parent(Optional<MailboxId> id) {}

    public static MailboxEdit destroying(MailboxId id, boolean withEmails) {
        return new MailboxEdit(
                withEmails ? Kind.DESTROY_WITH_EMAILS : Kind.DESTROY,
                Optional.of(id),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
