package io.culver.node.feature.past;

import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.node.feature.past.timeline.Found;
import io.culver.node.feature.past.timeline.MissingMail;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.feature.past.timeline.RowName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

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
                        text =
                                "Only this loss of account missing, or row of the timeline. May be repeated.")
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
                boolean preview,
        @Argument(option = "--allow-new-readers", text = ALLOW_NEW_READERS) boolean allowNewReaders)
        implements Recovery.Recovers {
    @Override
    public Audit audit() {
        return Audit.of(preview ? "preview-bring-back" : "bring-back").withAccount(account);
    }

    @Override
    public Recovery run(Call<PastTopic> on, Consumer<Recovery> progress) {
        List<RowId> rows = losses.stream().map(it -> RowId.in("losses", it)).toList();
        var view = TimelineView.of(this, on, account, on.accounts().find(account));
        List<Reading.Source> sources = rows.stream().map(view::source).distinct().toList();
        if (sources.size() > 1) {
            throw new MailException(
                    MailError.INVALID, "arguments.losses: give the rows of one owner at a time");
        }
        Reading.Source source = sources.isEmpty() ? view.reading().own() : sources.getFirst();
        Set<RowName> names = rows.stream().map(RowId::name).collect(Collectors.toSet());
        var choice = new MissingMail.Choice(names, mailbox, since, Set.copyOf(emailIds));
        MissingMail missing = on.topic().missing();
        List<TimelineRow.Copies> copies = new ArrayList<>();
        Recovery.Work work =
                (_, run) -> {
                    Found found = missing.chosen(view.reading(), source, choice);
                    copies.addAll(view.copies(found));
                    return missing.bringBack(found, choice, run);
                };
        return Recovery.in(source.account(), this, on, progress, work).with(copies);
    }

    @Override
    public void print(Recovery result, Output out) {
        result.print(out);
    }
}
