package io.culver.node.admin.mailbox;

import io.culver.mailbox.domain.Request;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;

/** Fails as {@link Request.DeleteMailbox} does, or with {@code CANNOT} if it has messages. */
@Description(
        name = "mailbox delete",
        audit = "delete-mailbox",
        right = Right.ACCOUNTS,
        users = true,
        text = {
            "Deletes a mailbox that has no others below it.",
            "It can be restored within the retention."
        })
public record DeleteMailbox(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "MAILBOX", text = "An existing mailbox.") MailboxName mailbox,
        @Argument(option = "--with-messages", text = "Deletes it also if it is not empty.")
                boolean withMessages)
        implements Operation<MailboxTopic, Operation.Done> {

    @Override
    public Done run(Call<MailboxTopic> on) {
        var mailboxes = new Mailboxes(on, account);
        long messages = mailboxes.current().requireMailbox(mailbox).messages().count();
        if (messages > 0 && !withMessages && !mailbox.isInbox()) {
            throw new MailException(
                    MailError.CANNOT,
                    "the mailbox has "
                            + messages
                            + " messages: give --with-messages to delete them, too");
        }
        mailboxes.change(
                new Request.DeleteMailbox(mailbox), List.of(new Request.Unsubscribe(mailbox)));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("mailbox %s deleted", mailbox);
    }
}
