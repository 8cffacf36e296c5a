package io.culver.node.feature.past;

import io.culver.mailbox.domain.NewMessage;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Fails with {@code NO_SUCH_MAILBOX}, or with {@code CANNOT} if the past is not kept that long. */
@Description(
        name = "message list",
        audit = "list-messages",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text = {
            "Lists the messages of a loss, or of a mailbox now or at a time: EMAILID, arrival, size,"
                    + " flags, sender and subject.",
            "Administrators see senders and subjects only with the user's consent."
        })
public record ListMessages(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        option = "--loss",
                        label = "ID",
                        text = "A loss of account missing, or a row of the timeline.")
                Optional<String> loss,
        @Argument(
                        option = "--mailbox",
                        label = "MAILBOX",
                        text = "A mailbox, by the name that it had at that time.")
                Optional<MailboxName> mailbox,
        @Argument(option = "--at", label = "TIME", text = "The time at which the mailbox is shown.")
                Optional<Instant> at,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<PastTopic, ListMessages.Listed>, Paged {
    public ListMessages {
        if (loss.isPresent() == mailbox.isPresent() || (loss.isPresent() && at.isPresent())) {
            throw new WrongUsage("give either a loss, or a mailbox with or without a time");
        }
    }

    /** A page of messages: those of a mailbox newest first, those of a loss as they vanished. */
    public record Listed(List<ListedMessage> messages, Optional<String> next) {}

    @Override
    public Listed run(Call<PastTopic> on) {
        Optional<RowId> row = loss.map(it -> RowId.in("loss", it));
        return Replays.of(
                account, on, id -> row.isPresent() ? ofLoss(row.get(), id, on) : ofMailbox(id, on));
    }

    private Listed ofLoss(RowId row, AccountId user, Call<PastTopic> on) {
        var view = TimelineView.of(this, on, account, user);
        Reading.Source source = view.source(row);
        return page(
                on.topic().missing().messages(view.reading(), source, row.name()),
                source.account(),
                on);
    }

    private Listed ofMailbox(AccountId id, Call<PastTopic> on) {
        return page(on.topic().past().messages(id, mailbox.orElseThrow(), at), id, on);
    }

    private Listed page(Stream<NewMessage> messages, AccountId id, Call<PastTopic> on) {
        List<NewMessage> page = Cursors.page(this, messages);
        return new Listed(ListedMessage.of(page, id, this, on), Cursors.after(this, page));
    }

    @Override
    public void print(Listed listed, Output out) {
        listed.messages().forEach(it -> out.line("%s", it.text()));
    }
}
