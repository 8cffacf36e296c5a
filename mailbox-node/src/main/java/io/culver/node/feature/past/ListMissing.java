package io.culver.node.feature.past;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.timeline.Loss;
import io.culver.node.feature.past.timeline.TimelineLimits;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Fails with {@code CANNOT} if the past is not kept that long. */
@Description(
        name = "account missing",
        audit = "list-missing",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text = {
            "Lists mail that has vanished and is not back, the largest loss first: its id, when, how"
                    + " many messages, from where, and by which program.",
            "message list --loss shows its messages, account bring-back --loss brings them back."
        })
public record ListMissing(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        option = "--mailbox",
                        label = "MAILBOX",
                        text = "Only this mailbox, by the name that it had at that time.")
                Optional<MailboxName> mailbox,
        @Argument(option = "--since", label = "TIME", text = "Only changes from this time on.")
                Optional<Instant> since,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<PastTopic, ListMissing.Missing>, Paged {
    /**
     * A page of losses.
     *
     * @param sharedBy who shares mailboxes with the account. What has left these is a loss of their
     *     owner
     */
    public record Missing(List<Entry> losses, Optional<String> next, List<LoginName> sharedBy) {}

    /**
     * What one row of the timeline has lost.
     *
     * @param time of the first deletion
     * @param messages that are not back
     * @param inTrash those of them that Trash still has
     */
    public record Entry(
            String id,
            Instant time,
            Instant lastTime,
            Loss.Kind kind,
            MailboxName mailbox,
            long messages,
            long inTrash,
            ChangeAuthor by) {}

    @Override
    public Missing run(Call<PastTopic> on) {
        return Replays.of(account, on, id -> list(id, on));
    }

    private Missing list(AccountId id, Call<PastTopic> on) {
        var authors = ChangeAuthor.shownTo(on, id);
        List<Loss> losses = on.topic().missing().list(id, mailbox, since);
        List<Entry> page =
                Cursors.page(this, losses.stream()).stream()
                        .map(loss -> entry(loss, authors.apply(loss.author())))
                        .toList();
        List<LoginName> sharedBy =
                TimelineView.of(this, on, account, id)
                        .shared()
                        .flatMap(it -> it.owner().stream())
                        .limit(TimelineLimits.OWNERS)
                        .toList();
        return new Missing(page, Cursors.after(this, page), sharedBy);
    }

    private static Entry entry(Loss loss, ChangeAuthor by) {
        return new Entry(
                loss.id(),
                loss.first(),
                loss.last(),
                loss.kind(),
                loss.mailbox(),
                loss.messages(),
                loss.inTrash(),
                by);
    }

    @Override
    public void print(Missing missing, Output out) {
        for (Entry it : missing.losses()) {
            String how =
                    switch (it.kind()) {
                        case EXPUNGED -> "expunged from";
                        case TRASHED -> "moved to Trash from";
                        case MAILBOX_DELETED -> "deleted with the mailbox";
                    };
            String inTrash = it.inTrash() > 0 ? ", " + it.inTrash() + " still in Trash" : "";
            out.line(
                    "%s %s %d messages %s \"%s\"%s%s",
                    it.id(), it.time(), it.messages(), how, it.mailbox(), inTrash, it.by().text());
        }
        if (missing.losses().isEmpty()) {
            out.note("nothing is missing");
        }
        if (missing.next().isEmpty()) {
            missing.sharedBy()
                    .forEach(it ->
                            out.note("for the mailboxes that " + it + " shares, give that name"));
        }
    }
}
