package io.culver.mailbox.domain;

import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MessageRow;
import io.culver.model.UidSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the messages that can be expunged without a loss. */
final class SpareCopies {
    private SpareCopies() {}

    /**
     * Those of the candidates whose content another message has, which has no \Deleted, and is not
     * in Trash or Junk unless they are. Visits all messages of the account.
     */
    static UidSet among(AccountState state, MailboxState mailbox, UidSet candidates) {
        List<MessageRow> rows =
                mailbox.messages().select(candidates).stream()
                        .flatMap(SelectedRows::stream)
                        .toList();
        Set<EmailId> alone =
                rows.stream().map(MessageRow::email).collect(Collectors.toCollection(HashSet::new));
        boolean isDiscarded = DiscardedMail.declaredKindOf(state, mailbox.name()).isPresent();
        for (MailboxState other : state.mailboxes()) {
            if (isDiscarded
                    || other.id().equals(mailbox.id())
                    || DiscardedMail.kindOf(state, other).isEmpty()) {
                removeFound(
                        alone, other, other.id().equals(mailbox.id()) ? candidates : UidSet.EMPTY);
            }
        }
        UidSet.Builder spare = UidSet.builder();
        rows.stream().filter(it -> !alone.contains(it.email())).forEach(it -> spare.add(it.uid()));
        return spare.build();
    }

    private static void removeFound(Set<EmailId> emails, MailboxState mailbox, UidSet ignored) {
        for (Segment segment : mailbox.messages().segments()) {
            for (int row = 0; row < segment.count() && !emails.isEmpty(); row++) {
                if (emails.contains(segment.email(row))
                        && !ignored.contains(segment.uid(row))
                        && !segment.flags().get(row).contains(Flag.DELETED)) {
                    emails.remove(segment.email(row));
                }
            }
        }
    }
}
