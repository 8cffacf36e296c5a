package io.culver.node.admin.mailbox;

import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_MAILBOX}. */
@Description(
        name = "mailbox seen",
        audit = "set-metadata",
        right = Right.ACCOUNTS,
        users = true,
        text = {
            "Sets whether each user of shared mailboxes sees what they have read themselves,",
            "or everybody sees what anybody has read."
        })
public record SetMailboxSeen(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "MAILBOX", text = "Existing mailboxes.", repeats = true)
                MailboxName mailbox,
        @Argument(
                        option = "--as",
                        label = "own|common",
                        text = "own: each user has a mark of their own.")
                Seen seen)
        implements Operation<MailboxTopic, Operation.Done> {

    /** Whose \Seen is. */
    public enum Seen {
        COMMON,
        OWN
    }

    @Override
    public Done run(Call<MailboxTopic> on) {
        new Mailboxes(on, account)
                .annotate(mailbox, AnnotationName.SHARED_SEEN, String.valueOf(seen == Seen.COMMON));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
