package io.culver.node.feature.past;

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
        name = "account restore",
        right = Right.MAIL,
        users = true,
        task = true,
        byLink = true,
        text = {
            "Brings back the mail that mailboxes had at a time, in place or below a folder.",
            "With --into, the mailboxes are copied as they were, and existing mail is not changed.",
            "Without --into, each mailbox gets back the messages that it has lost since, also out"
                    + " of Trash. Those that were moved to another mailbox stay there.",
            "An interrupted command can be run again."
        })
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
                Optional<MailboxName> into,
        @Argument(option = "--preview", text = "Shows what it would do, and changes nothing.")
                boolean preview,
        @Argument(option = "--allow-new-readers", text = ALLOW_NEW_READERS) boolean allowNewReaders)
        implements Recovery.Recovers {
    @Override
    public Audit audit() {
        return Audit.of(preview ? "preview-restore" : "restore-mailboxes").withAccount(account);
    }

    @Override
    public void checkEarly(Call<PastTopic> on) {
        on.topic().owners().owner(on.accounts().find(account)).kept().require(at);
    }

    @Override
    public Recovery run(Call<PastTopic> on, Consumer<Recovery> progress) {
        RestoreMail restore = on.topic().restore();
        return Recovery.of(
                this,
                on,
                progress,
                (id, run) -> {
                    if (into.isEmpty()) {
                        return restore.restoreInPlace(id, at, mailbox, run);
                    }
                    SharedTargets.requirePrivate(into.get(), id, on);
                    return restore.restore(id, at, mailbox, into.get(), run);
                });
    }

    @Override
    public void print(Recovery result, Output out) {
        if (into.isEmpty()) {
            result.print(out);
        } else {
            result.mailboxes().forEach(it -> out.line("%s: %d messages", it.name(), it.messages()));
            result.printPreview(out);
            out.note(
                    "mujmap takes these copies for the originals, and moves those here. For its users, restore without --into");
        }
    }
}
