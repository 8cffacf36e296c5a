package io.culver.mailbox.domain;

import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MailboxId;
import io.culver.model.UidSet;
import java.util.Map;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Says which of some messages can be expunged without a loss: another message has the same content,
 * has no \Deleted, and is not in Trash or Junk unless this one is.
 */
public final class SpareCopies {
    private final AccountState state;
    private final Roaring64NavigableMap anywhere = new Roaring64NavigableMap();
    private final Roaring64NavigableMap undiscarded = new Roaring64NavigableMap();

    /**
     * Visits all messages of the account.
     *
     * @param candidates the messages that may be expunged, which do not count as other copies
     */
    public SpareCopies(AccountState state, Map<MailboxId, UidSet> candidates) {
        this.state = state;
        var wanted = new Roaring64NavigableMap();
        candidates.forEach((mailbox, uids) ->
                state.requireMailbox(mailbox).messages().select(uids).stream()
                        .flatMap(SelectedRows::stream)
                        .forEach(it -> wanted.addLong(it.email().value())));
        for (MailboxState mailbox : state.mailboxes()) {
            UidSet excluded = candidates.getOrDefault(mailbox.id(), UidSet.EMPTY);
            boolean isDiscarded = DiscardedMail.kindOf(state, mailbox).isPresent();
            for (Segment segment : mailbox.messages().segments()) {
                for (int row = 0; row < segment.count(); row++) {
                    long email = segment.contents().emails[row];
                    if (wanted.contains(email)
                            && !excluded.contains(segment.uid(row))
                            && !segment.flags().get(row).contains(Flag.DELETED)) {
                        (isDiscarded ? anywhere : undiscarded).addLong(email);
                    }
                }
            }
        }
        anywhere.or(undiscarded);
    }

    /** Whether a candidate in this mailbox can be expunged. */
    public boolean isSpare(MailboxState mailbox, EmailId email) {
        return (DiscardedMail.kindOf(state, mailbox).isPresent() ? anywhere : undiscarded)
                .contains(email.value());
    }
}
