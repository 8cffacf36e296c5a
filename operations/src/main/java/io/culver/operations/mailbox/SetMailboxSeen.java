package io.culver.operations.mailbox;

import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Fails with {@code NO_SUCH_MAILBOX}. */
@Description(
        name = "mailbox seen",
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
        implements Operation<Operation.Done> {

    /** Whose \Seen is. */
    public enum Seen {
        COMMON,
        OWN
    }

    @Override
    public Audit audit() {
        return Audit.of("set-metadata").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        new Mailboxes(on, account)
                .annotate(mailbox, AnnotationName.SHARED_SEEN, String.valueOf(seen == Seen.COMMON));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
