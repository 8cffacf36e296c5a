package io.culver.imap.extension.objectid;

import io.culver.imap.base.fetch.RowItem;
import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.Status;
import io.culver.model.MessageRow;
import io.culver.model.SearchCriteria.HasEmail;
import io.culver.model.SearchCriteria.InThread;
import io.culver.model.email.ObjectIds;
import java.util.function.Function;

/**
 * {@code capability =/ "OBJECTID"}: MAILBOXID of CREATE, SELECT and STATUS, EMAILID and THREADID of
 * FETCH and SEARCH. RFC 8474 §7
 */
public final class ObjectIdExtension implements Extension {
    @Override
    public void extend(Grammar grammar) {
        grammar.capability("OBJECTID")
                .createdCode(MailboxIdCode::new)
                .selectNotice(mailbox ->
                        Status.ok(new MailboxIdCode(mailbox.status().id()), "Mailbox ID"))
                .statusItem(new MailboxIdItem())
                .fetchItem(item("EMAILID", row -> ObjectIds.of(row.email())))
                .fetchItem(item("THREADID", row -> ObjectIds.of(row.thread())))
                .searchKey(new IdKey("EMAILID", id -> ObjectIds.email(id).map(HasEmail::new)))
                .searchKey(new IdKey("THREADID", id -> ObjectIds.thread(id).map(InThread::new)));
    }

    /**
     * {@code "(" objectid ")"}: THREADID is never NIL, as every message is in a thread. RFC 8474
     * §5.3
     */
    private static RowItem item(String name, Function<MessageRow, String> id) {
        return new RowItem(
                name, (message, out) -> out.atom("(").atom(id.apply(message.row())).atom(")"));
    }
}
