package io.culver.operations.past;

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
import java.util.Optional;

/** Fails as {@link RestoreMail#undelete} does, or with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "message undelete",
        right = Right.MAIL,
        text = {
            "Puts deleted messages into a mailbox: those that match all options given.",
            "Messages that another mailbox still has are skipped."
        },
        takesLong = true)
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
                MailboxName into)
        implements Operation<UndeleteMessages.Undeleted> {
    /** The number of restored messages. */
    public record Undeleted(long messages) {}

    @Override
    public Audit audit() {
        return Audit.of("undelete-messages").withAccount(account);
    }

    @Override
    public Undeleted run(Services on) {
        var which =
                new RestoreMail.DeletedMessageFilter(
                        mailbox, since, emailId, messageId.filter(id -> !id.isEmpty()));
        return new Undeleted(
                on.get(RestoreMail.class)
                        .undelete(on.accounts().find(account), which, into)
                        .messages());
    }

    @Override
    public void print(Undeleted undeleted, Output out) {
        out.line("%d messages restored to %s", undeleted.messages(), into);
    }
}
