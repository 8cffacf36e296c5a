package io.culver.node.feature.past;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;

/** A shared account that cannot be read now is named, and does not fail the call. */
@Description(
        name = "timeline show",
        audit = "show-timeline",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text = {
            "Lists what has left its place, newest first: deleted, moved and marked mail, and mailboxes.",
            "A row is one accident. Mailboxes that others share with the user are included.",
            "A terminal gets sentences and subjects; a pipe gets one line for each row."
        })
public record ShowTimeline(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(option = "--text", label = "TEXT", text = TimelineView.TEXT)
                Optional<String> text,
        @Argument(
                        option = "--mailbox",
                        label = "MAILBOX",
                        text = "Only this mailbox, by the name that it had at that time.")
                Optional<MailboxName> mailbox,
        @Argument(isInCommand = false, text = "Only this device, as a row names it.")
                Optional<String> device,
        @Argument(
                        option = "--owner",
                        label = "USER",
                        text = "Only the mailboxes that this user shares with the account.")
                Optional<LoginName> owner,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<PastTopic, ShowTimeline.Page>, Paged {
    /**
     * A page of rows, with the values for the filters.
     *
     * @param otherOwners accounts with shared mailboxes that were not read
     * @param complete false if older messages were not searched
     */
    public record Page(
            List<TimelineRow> rows,
            List<MailboxName> mailboxes,
            List<Device> devices,
            List<LoginName> otherOwners,
            boolean complete,
            Optional<String> next) {}

    public record Device(String device, ChangeAuthor by) {}

    @Override
    public Page run(Call<PastTopic> on) {
        return Replays.of(
                account,
                on,
                id -> new TimelineListing(this, TimelineView.of(this, on, account, id)).page());
    }

    @Override
    public boolean printsEachPage() {
        return true;
    }

    @Override
    public void print(Page page, Output out) {
        for (TimelineRow row : page.rows()) {
            List<String> lines = out.isTerminal() ? RowText.lines(row) : List.of(row.text());
            lines.forEach(it -> out.line("%s", it));
        }
        if (page.next().isEmpty()) {
            page.otherOwners().forEach(it -> out.note("for more, give --owner " + it));
        }
        if (!page.complete()) {
            out.note("older messages were not searched");
        }
    }
}
