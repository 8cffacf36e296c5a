package io.culver.node.past;

import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.past.history.MissingMail;
import io.culver.node.past.history.RestoreMail;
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
        byLink = true,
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
        implements Operation<PastTopic, Recovery>, Recovery.Recovers {
    @Override
    public Audit audit() {
        return Audit.of(preview ? "preview-bring-back" : "bring-back").withAccount(account);
    }

    @Override
    public Recovery run(Call<PastTopic> on, Consumer<Recovery> progress) {
        losses.forEach(it -> ListMissing.requireId("losses", it));
        var choice =
                new MissingMail.Choice(Set.copyOf(losses), mailbox, since, Set.copyOf(emailIds));
        return Recovery.of(
                this, on, progress, (id, run) -> on.topic().missing().bringBack(id, choice, run));
    }

    @Override
    public void print(Recovery result, Output out) {
        result.print(out);
    }
}
