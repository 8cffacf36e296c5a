package io.culver.operations.past;

import io.culver.mailbox.history.RestoreMail;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Fails as {@link RestoreMail#restore} does, or with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account restore",
        right = Right.MAIL,
        text =
                "Restores mailboxes as they were at a time, into new mailboxes below a folder."
                        + " Existing mail is not changed.",
        takesLong = true)
public record RestoreMailboxes(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(option = "--at", label = "TIME", text = "The time whose state is restored.")
                Instant at,
        @Argument(
                        option = "--mailbox",
                        label = "MAILBOX",
                        text = "Only this mailbox, by the name that it had at that time.")
                Optional<MailboxName> mailbox,
        @Argument(
                        option = "--into",
                        label = "FOLDER",
                        text = "The mailbox below which the new ones are made.")
                MailboxName into)
        implements Operation<RestoreMailboxes.Restored> {
    /** The new mailboxes. */
    public record Restored(List<NewMailbox> mailboxes) {}

    /** A new mailbox, with its number of messages. */
    public record NewMailbox(MailboxName name, long messages) {}

    @Override
    public Audit audit() {
        return Audit.of("restore-mailboxes").withAccount(account);
    }

    @Override
    public Restored run(Services on) {
        return new Restored(
                on
                        .get(RestoreMail.class)
                        .restore(on.accounts().find(account), at, mailbox, into)
                        .stream()
                        .map(it -> new NewMailbox(it.mailbox(), it.messages()))
                        .toList());
    }

    @Override
    public void print(Restored restored, Output out) {
        restored.mailboxes().stream()
                .sorted(Comparator.comparing(NewMailbox::name))
                .forEach(it -> out.line("%s: %d messages", it.name(), it.messages()));
    }
}
