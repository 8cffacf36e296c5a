package io.culver.operations.past;

import io.culver.mailbox.history.MissingMail;
import io.culver.mailbox.history.RestoreMail;
import io.culver.model.EmailId;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Fails as {@link RestoreMail} does. Losses that are over, or unknown, bring nothing back. */
@Description(
        name = "account bring-back",
        right = Right.MAIL,
        users = true,
        task = true,
        text = {
            "Brings back what account missing lists, to where it was: all that matches the options.",
            "Deleted mailboxes are created again. What Trash still has leaves it."
        })
public record BringBack(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        option = "--loss",
                        label = "ID",
                        text = "Only this loss of account missing. May be repeated.")
                List<String> losses,
        @Argument(
                        option = "--mailbox",
                        label = "MAILBOX",
                        text = "Only this mailbox, by the name that it had at that time.")
                Optional<MailboxName> mailbox,
        @Argument(option = "--since", label = "TIME", text = "Only changes from this time on.")
                Optional<Instant> since,
        @Argument(
                        option = "--email-id",
                        label = "ID",
                        text = "Only the message with this EMAILID. May be repeated.")
                List<EmailId> emailIds,
        @Argument(option = "--preview", text = "Shows what it would do, and changes nothing.")
                boolean preview)
        implements Operation<Recovery>, Recovery.Recovers {
    @Override
    public Audit audit() {
        return Audit.of(preview ? "preview-bring-back" : "bring-back").withAccount(account);
    }

    @Override
    public Recovery run(Services on, Consumer<Recovery> progress) {
        losses.forEach(it -> ListMissing.requireId("losses", it));
        var choice =
                new MissingMail.Choice(Set.copyOf(losses), mailbox, since, Set.copyOf(emailIds));
        return Recovery.of(
                this,
                on,
                progress,
                (id, run) -> on.get(MissingMail.class).bringBack(id, choice, run));
    }

    @Override
    public void print(Recovery result, Output out) {
        result.print(out);
    }
}
