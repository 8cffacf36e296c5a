package io.culver.imap.base;

import io.culver.imap.protocol.ListReturnOption;
import io.culver.imap.protocol.Registry;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.StatusItem;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import io.culver.model.MailboxStatus;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** {@code return-option =/ status-option}: LIST returns the STATUS of each mailbox. RFC 5819 */
record StatusReturnOption(Registry<StatusItem> items) implements ListReturnOption {

    @Override
    public String name() {
        return "STATUS";
    }

    @Override
    public Wanted parse(ArgumentReader in) {
        List<StatusItem> requested = StatusCounter.read(items, in.space());
        return (state, mailboxes) -> begin(requested, state, mailboxes);
    }

    private static BiConsumer<ListedMailbox, Responder> begin(
            List<StatusItem> items, State.LoggedIn state, List<ListedMailbox> mailboxes) {
        Map<MailboxName, MailboxStatus> statuses =
                state.account().statuses(mailboxes.stream().map(ListedMailbox::name).toList());
        return (mailbox, out) -> {
            MailboxStatus status = statuses.get(mailbox.name());
            if (status != null) {
                new StatusResponse.Sender(state, items, out).send(mailbox.name(), status);
            }
        };
    }
}
