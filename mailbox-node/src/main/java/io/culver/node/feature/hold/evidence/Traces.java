package io.culver.node.feature.hold.evidence;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import io.culver.model.Lives;
import io.culver.model.MailboxName;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.past.history.Authors;
import io.culver.node.feature.past.history.MailVisitor;
import io.culver.node.feature.past.history.PastChange;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Follows a bounded number of contents through a replay: those with the lowest ids above a given
 * one. The earliest state is not needed, as each of its messages is either removed by an entry, or
 * still there in the end. A replay that begins again does no harm.
 */
final class Traces implements MailVisitor {
    private final long after;
    private final int most;
    private final Authors authors;
    private final NavigableMap<Long, Trace> traces = new TreeMap<>();
    private boolean hasMore;

    Traces(long after, int most, Authors authors) {
        this.after = after;
        this.most = most;
        this.authors = authors;
    }

    /** By ascending id. */
    List<Trace> all() {
        return List.copyOf(traces.values());
    }

    /** Whether contents with higher ids were left out. */
    boolean hasMore() {
        return hasMore;
    }

    private Optional<Trace> trace(EmailId email) {
        if (email.value() <= after || (hasMore && email.value() > traces.lastKey())) {
            return Optional.empty();
        }
        Trace trace = traces.computeIfAbsent(email.value(), _ -> new Trace(email));
        if (traces.size() > most) {
            traces.remove(traces.lastKey());
            hasMore = true;
        }
        return Optional.of(trace);
    }

    void endWith(AccountState state) {
        for (MailboxState mailbox : state.mailboxes()) {
            forEach(
                    NewMessage.stream(mailbox.messages().all()),
                    (trace, it) -> trace.findIn(mailbox.name(), it));
        }
    }

    /** Adds ids that may have contents, though no readable entry names them. */
    void addUnnamed(List<Lives.Emails> ranges) {
        for (Lives.Emails range : ranges) {
            long id = Math.max(range.from(), after + 1);
            while (id < range.to() && trace(new EmailId(id)).isPresent()) {
                id++;
            }
        }
    }

    @Override
    public void appended(
            PastChange at, MailboxState mailbox, Uid first, List<NewMessage> messages) {
        forEach(messages.stream(), (trace, it) -> trace.passThrough(mailbox.name(), it));
    }

    @Override
    public void transferred(PastChange at, Transfer transfer) {
        forEach(
                NewMessage.stream(transfer.rows()),
                (trace, it) -> {
                    trace.passThrough(transfer.source().name(), it);
                    trace.passThrough(transfer.targetName(), it);
                });
    }

    @Override
    public void expunged(PastChange at, MailboxState mailbox, UidSet uids) {
        remove(at, mailbox, mailbox.messages().select(uids));
    }

    @Override
    public void deleted(PastChange at, MailboxState mailbox) {
        remove(at, mailbox, mailbox.messages().all());
    }

    /** A folder is named as it was when a message entered or left it. */
    @Override
    public void renamed(PastChange at, MailboxName from, MailboxName to) {}

    private void remove(PastChange at, MailboxState mailbox, List<SelectedRows> rows) {
        boolean isExpiry =
                at.entry().change() instanceof Change.MessagesExpunged it && it.isExpiry();
        var removal = new Trace.Removal(at.time(), isExpiry, authors.of(at));
        forEach(
                NewMessage.stream(rows),
                (trace, it) -> {
                    trace.passThrough(mailbox.name(), it);
                    trace.remove(removal);
                });
    }

    private void forEach(Stream<NewMessage> messages, BiConsumer<Trace, NewMessage> action) {
        messages.forEach(it -> trace(it.email()).ifPresent(trace -> action.accept(trace, it)));
    }
}
