package io.culver.node.feature.past;

import io.culver.mailbox.domain.NewMessage;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.timeline.Found;
import io.culver.node.feature.past.timeline.Present;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;

/** Fails as {@link Reading#row}. */
@Description(
        name = "timeline messages",
        audit = "list-messages",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text = {
            "Lists the messages of a row of the timeline, each with the mailboxes that have it now.",
            "Administrators see senders and subjects only with the user's consent."
        })
public record ShowRow(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "ROW", text = RowId.TEXT) RowId row,
        @Argument(option = "--text", label = "TEXT", text = TimelineView.TEXT)
                Optional<String> text,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<PastTopic, ShowRow.Page>, Paged {
    /**
     * A page of messages.
     *
     * @param rows several only for the result of an operation, or for an id of version 0.4
     */
    public record Page(List<TimelineRow> rows, List<Placed> messages, Optional<String> next) {}

    public record Placed(ListedMessage message, List<MailboxName> now) {}

    @Override
    public Page run(Call<PastTopic> on) {
        return Replays.of(account, on, id -> page(TimelineView.of(this, on, account, id)));
    }

    private Page page(TimelineView view) {
        Reading.Source source = view.source(row);
        Found found = view.reading().row(source, row.name());
        Present present = found.present();
        EmailSet emails = text.map(it -> view.search(found, it).emails()).orElseGet(found::emails);
        List<NewMessage> page = Cursors.page(this, found.messages(emails));
        List<TimelineView.Draft> rows =
                found.rows().reversed().stream()
                        .limit(Paged.MOST)
                        .map(it -> view.row(source, present, it, it.emails().intersect(emails)))
                        .toList();
        List<ListedMessage> listed = ListedMessage.of(page, source.account(), this, view.on());
        return new Page(
                view.withSubjects(rows),
                listed.stream().map(it -> placed(it, present)).toList(),
                Cursors.after(this, page));
    }

    private static Placed placed(ListedMessage message, Present present) {
        List<Present.Place> places = present.places(EmailSet.with(List.of(message.emailId())));
        return new Placed(message, places.stream().map(Present.Place::mailbox).toList());
    }

    @Override
    public void print(Page page, Output out) {
        page.messages().forEach(it -> out.line("%s now in %s", it.message().text(), it.now()));
    }
}
