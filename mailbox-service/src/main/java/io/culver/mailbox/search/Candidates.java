package io.culver.mailbox.search;

import io.culver.mailbox.domain.Criteria;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import io.culver.model.MessageRow;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import java.util.List;
import java.util.stream.Stream;

/**
 * The messages of the searched mailboxes that match all criteria except those about text.
 *
 * @param mailboxes the selected rows of each mailbox
 */
record Candidates(List<List<SelectedRows>> mailboxes) {

    static Candidates of(List<MailboxState> mailboxes, SearchCriteria criteria) {
        var search = new Criteria(_ -> _ -> false); // withoutText removes these criteria
        SearchCriteria withoutText = Criteria.withoutText(criteria);
        return new Candidates(
                mailboxes.stream()
                        .map(MailboxState::messages)
                        .map(it -> search.select(it, withoutText))
                        .toList());
    }

    /** The number of messages; each copy counts. */
    long count() {
        return mailboxes.stream()
                .flatMap(List::stream)
                .mapToLong(it -> it.rows().cardinality())
                .sum();
    }

    List<EmailId> emails() {
        return mailboxes.stream()
                .flatMap(List::stream)
                .flatMap(SelectedRows::stream)
                .map(MessageRow::email)
                .distinct()
                .toList();
    }

    /**
     * The messages that may be newer than {@code seq}. UIDs ascend, so a message that has not
     * changed since then shows that all before it are older, however often their flags changed.
     */
    List<EmailId> maybeAddedAfter(ModSeq seq) {
        return mailboxes.stream()
                .flatMap(mailbox -> changedLast(mailbox, seq))
                .map(MessageRow::email)
                .distinct()
                .toList();
    }

    private static Stream<MessageRow> changedLast(List<SelectedRows> mailbox, ModSeq seq) {
        return mailbox.reversed().stream()
                .flatMap(SelectedRows::newestFirst)
                .takeWhile(row -> row.modSeq().isAfter(seq));
    }
}
