package io.culver.node.admin.mailbox;

import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/**
 * Fails with {@code NO_SUCH_MAILBOX} or {@code USE_REFUSED}. It can direct mail to a shared
 * mailbox, so it needs the right to share. RFC 6154 §4
 */
@Description(
        name = "mailbox use",
        audit = "set-metadata",
        right = Right.ACCOUNTS,
        users = true,
        text =
                "Makes a mailbox the one for sent mail, drafts or the like. The mailbox that"
                        + " was it before becomes an ordinary one.")
public record SetMailboxUse(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "MAILBOX", text = "An existing mailbox.") MailboxName mailbox,
        @Argument(
                        option = "--as",
                        label = "USE",
                        text =
                                "One of all, archive, drafts, flagged, important, junk, sent or trash.")
                SpecialUse use)
        implements Operation<MailboxTopic, Operation.Done> {

    @Override
    public Done run(Call<MailboxTopic> on) {
        new Mailboxes(on, account).annotate(mailbox, AnnotationName.SPECIAL_USE, use.attribute());
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("%s is %s", mailbox, use.attribute());
    }
}
