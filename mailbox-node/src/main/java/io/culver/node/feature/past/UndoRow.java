package io.culver.node.feature.past;

import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.timeline.Found;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.feature.past.timeline.Timelines;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Fails as {@link Reading#row} and {@link Timelines#undo}. */
@Description(
        name = "timeline undo",
        right = Right.MAIL,
        users = true,
        task = true,
        byLink = true,
        text = {
            "Takes back a row of the timeline, or some of its messages.",
            "Messages that others have moved since stay there, unless they are chosen. Copies in other accounts stay, too."
        })
public record UndoRow(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "ROW", text = RowId.TEXT) RowId row,
        @Argument(option = "--text", label = "TEXT", text = TimelineView.TEXT)
                Optional<String> text,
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
        return Audit.of(preview ? "preview-undo-row" : "undo-row").withAccount(account);
    }

    @Override
    public Recovery run(Call<PastTopic> on, Consumer<Recovery> progress) {
        var view = TimelineView.of(this, on, account, on.accounts().find(account));
        Reading.Source source = view.source(row);
        List<TimelineRow.Copies> copies = new ArrayList<>();
        Recovery.Work work =
                (_, run) -> {
                    Found found = view.reading().row(source, row.name());
                    copies.addAll(view.copies(found));
                    return on.topic().timelines().undo(found, chosen(view, found), run);
                };
        return Recovery.in(source.account(), this, on, progress, work).with(copies);
    }

    /** Absent for the whole row. */
    private Optional<EmailSet> chosen(TimelineView view, Found found) {
        Optional<EmailSet> matches = text.map(it -> view.search(found, it).emails());
        EmailSet named = EmailSet.with(emailIds);
        return emailIds.isEmpty()
                ? matches
                : Optional.of(matches.map(named::intersect).orElse(named));
    }

    @Override
    public void print(Recovery result, Output out) {
        result.print(out);
        result.undo().ifPresent(it -> out.line("the row of this result: %s", it));
    }
}
