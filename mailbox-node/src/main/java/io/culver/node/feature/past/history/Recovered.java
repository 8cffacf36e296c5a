package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.model.QuotaResource;
import java.util.List;
import java.util.Optional;

/**
 * What bringing back mail has done, or would do.
 *
 * @param mailboxes in the order of their names
 * @param kept messages and mailboxes that stay as they are, as others have changed them since
 * @param shortages what the quota has no room for; only a preview can have any
 * @param examples some of the messages that come back; only a preview has any
 * @param by the origin of its entries in the log
 * @param readers who can read what comes back, and maybe could not before
 */
public record Recovered(
        List<Mailbox> mailboxes,
        long kept,
        List<Shortage> shortages,
        List<NewMessage> examples,
        Origin by,
        List<NewReaders.Reader> readers) {
    Recovered(
            List<Mailbox> mailboxes,
            long kept,
            List<Shortage> shortages,
            List<NewMessage> examples) {
        this(mailboxes, kept, shortages, examples, CallOrigin.current(), List.of());
    }

    Recovered with(List<NewReaders.Reader> known) {
        return new Recovered(mailboxes, kept, shortages, examples, by, known);
    }

    /** What was done. */
    Recovered(List<Mailbox> mailboxes, long kept) {
        this(mailboxes, kept, List.of(), List.of());
    }

    /**
     * The changes of one mailbox.
     *
     * @param renamedFrom the name that it had until now
     * @param restored deleted messages that it gets again
     * @param moved messages that come from another mailbox, or with this one if it is renamed
     * @param flagged messages that stay, and get their former flags
     * @param removed copies that are expunged
     */
    public record Mailbox(
            MailboxName name,
            boolean isCreated,
            Optional<MailboxName> renamedFrom,
            long restored,
            long moved,
            long flagged,
            long removed) {
        boolean isChanged() {
            return isCreated || renamedFrom.isPresent() || restored + moved + flagged + removed > 0;
        }
    }

    /** A resource of which more is needed than the quota has room for. Storage is in octets. */
    public record Shortage(QuotaResource resource, long needed, long free) {}

    /** The number of messages that come back. */
    public long messages() {
        return mailboxes.stream().mapToLong(it -> it.restored() + it.moved()).sum();
    }
}
