package io.culver.node.feature.past;

import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Fails as {@link RestoreMail} does, or with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "message undelete",
        right = Right.MAIL,
        users = true,
        task = true,
        byLink = true,
        text = {
            "Puts deleted messages into a mailbox: those that match all options given.",
            "Messages that another mailbox still has are skipped.",
            "Without --into, each returns to the mailbox from which account missing lists it."
        })
public record UndeleteMessages(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        option = "--mailbox",
                        label = "MAILBOX",
                        text = "Only this mailbox, by the name that it had at that time.")
                Optional<MailboxName> mailbox,
        @Argument(option = "--since", label = "TIME", text = "Only changes from this time on.")
                Optional<Instant> since,
        @Argument(
                        option = "--message-id",
                        label = "ID",
                        text = "Only messages with this Message-ID.")
                Optional<String> messageId,
        @Argument(option = "--email-id", label = "ID", text = "Only the message with this EMAILID.")
                Optional<EmailId> emailId,
        @Argument(
                        option = "--into",
                        label = "MAILBOX",
                        text = "The mailbox for the messages; created if needed.")
                Optional<MailboxName> into,
        @Argument(option = "--preview", text = "Shows what it would do, and changes nothing.")
                boolean preview,
        @Argument(option = "--allow-new-readers", text = ALLOW_NEW_READERS) boolean allowNewReaders)
        implements Recovery.Recovers {
    @Override
    public Audit audit() {
        return Audit.of(preview ? "preview-undelete" : "undelete-messages").withAccount(account);
    }

    @Override
    public Recovery run(Call<PastTopic> on, Consumer<Recovery> progress) {
        var which =
                new RestoreMail.DeletedMessageFilter(
                        mailbox, since, emailId, messageId.filter(id -> !id.isEmpty()));
        return Recovery.of(
                this,
                on,
                progress,
                (id, run) -> {
                    if (into.isEmpty()) {
                        return on.topic().missing().undelete(id, which, run);
                    }
                    SharedTargets.requirePrivate(into.get(), id, on);
                    return on.topic().restore().undelete(id, which, into.get(), run);
                });
    }

    @Override
    public void print(Recovery result, Output out) {
        if (into.isEmpty()) {
            result.print(out);
        } else {
            out.line("%d messages restored to %s", result.messages(), into.get());
            result.printPreview(out);
        }
    }
}
