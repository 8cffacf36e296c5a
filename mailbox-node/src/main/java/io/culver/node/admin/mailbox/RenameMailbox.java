package io.culver.node.admin.mailbox;

import io.culver.mailbox.domain.Request;
import io.culver.model.ListedMailbox;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.stream.Stream;

/**
 * Fails as {@link Request.RenameMailbox} does. Renaming INBOX to a name below a shared mailbox
 * shares its mail, so this needs the right to share.
 */
@Description(
        name = "mailbox rename",
        audit = "rename-mailbox",
        right = Right.ACCOUNTS,
        users = true,
        text = {
            "Renames a mailbox and those below it. Subscriptions follow; mail filters do not.",
            "INBOX stays, and only its messages move."
        })
public record RenameMailbox(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "MAILBOX", text = "An existing mailbox.") MailboxName mailbox,
        @Argument(label = "NEW", text = "Its new name.") MailboxName newName)
        implements Operation<MailboxTopic, Operation.Done> {

    @Override
    public Done run(Call<MailboxTopic> on) {
        var mailboxes = new Mailboxes(on, account);
        List<MailboxName> subscribed =
                mailboxes.current().list().stream()
                        .filter(it -> it.isSubscribed() && it.id().isPresent())
                        .map(ListedMailbox::name)
                        .filter(it -> it.equals(mailbox) || it.isBelow(mailbox))
                        .toList();
        mailboxes.change(
                new Request.RenameMailbox(mailbox, newName),
                mailbox.isInbox()
                        ? List.of(new Request.Subscribe(newName))
                        : subscribed.stream()
                                .flatMap(it ->
                                        Stream.<Request>of(
                                                new Request.Unsubscribe(it),
                                                new Request.Subscribe(it.rebase(mailbox, newName))))
                                .toList());
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("mailbox %s renamed to %s", mailbox, newName);
    }
}
