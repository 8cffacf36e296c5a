package io.culver.node.feature.past.timeline;

import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.Author;
import io.culver.node.feature.past.history.EmailSet;
import java.time.Instant;

/**
 * The mail of a row that is gone or in Trash, and not back.
 *
 * @param id as {@code account missing} prints it
 * @param mailbox by the name that it had then
 * @param gone those of the messages that no mailbox outside Trash has
 * @param inTrash how many of the messages Trash still has
 * @param wasDiscarded whether they were in Trash or Junk before
 */
public record Loss(
        String id,
        RowRange row,
        Kind kind,
        MailboxName mailbox,
        Author author,
        Instant first,
        Instant last,
        EmailSet emails,
        EmailSet gone,
        long inTrash,
        boolean wasDiscarded) {
    /** How the messages vanished. */
    public enum Kind {
        EXPUNGED,

        /** By MOVE, or by COPY and EXPUNGE. */
        TRASHED,

        /** The mailbox was deleted, or moved into the trash. */
        MAILBOX_DELETED
    }

    public long messages() {
        return emails.size();
    }
}
