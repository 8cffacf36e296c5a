package io.culver.node.admin.mailbox;

import io.culver.mailbox.domain.Request;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;

/**
 * Fails as {@link Request.CreateMailbox} does. A new mailbox is shared like its parent, so this
 * needs the right to share.
 */
@Description(
        name = "mailbox create",
        audit = "create-mailbox",
        right = Right.ACCOUNTS,
        users = true,
        text = "Creates a mailbox and its missing parents, and subscribes to it.")
public record CreateMailbox(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "MAILBOX", text = "Its name, with / between levels.") MailboxName mailbox)
        implements Operation<MailboxTopic, Operation.Done> {

    @Override
    public Done run(Call<MailboxTopic> on) {
        var mailboxes = new Mailboxes(on, account);
        mailboxes.change(
                new Request.CreateMailbox(mailbox, Optional.empty()),
                List.of(new Request.Subscribe(mailbox)));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("mailbox %s created", mailbox);
    }
}
