package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.text.Words;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.HistoryChange;
import io.culver.node.feature.past.TimelineRow;
import java.util.List;
import java.util.Optional;

/** What a row of the timeline says. */
public record RowSentences(Words words, TimelineRow row) {
    /** What has happened. */
    public Content title() {
        Content mailbox = folder(row.mailbox(), row.owner());
        if (row.flags().isPresent()) {
            HistoryChange.FlagEdit edit = row.flags().get();
            return words.say(
                    Words.key("history.flags", edit.mode()),
                    row.messages(),
                    mailbox,
                    new Sentences(words).flags(edit.names()));
        }
        Content tree =
                row.below()
                        .filter(it -> it > 0)
                        .map(it -> words.say("timeline.tree", it, mailbox))
                        .orElse(mailbox);
        Content target =
                row.target()
                        .map(it -> folder(it, row.targetOwner()))
                        .orElse(words.say("timeline.elsewhere"));
        String key =
                isRenamedInPlace() ? "timeline.renamed" : Words.key("timeline.row", row.kind());
        Content title = words.say(key, row.messages(), tree, target);
        long emptied = row.emptied().orElse(0L);
        return emptied == 0
                ? title
                : words.say(
                        emptied < row.messages() ? "timeline.partly-emptied" : "timeline.emptied",
                        title,
                        emptied);
    }

    private Content folder(MailboxName name, Optional<LoginName> owner) {
        return owner.map(it -> words.say("sharing.of", name, it)).orElse(words.name(name));
    }

    /** Where its messages are now; absent if no folder has them. */
    public Optional<Content> places() {
        List<Content> places =
                row.now().stream()
                        .map(it -> words.say("timeline.place", it.messages(), it.mailbox()))
                        .toList();
        return places.isEmpty() ? Optional.empty() : Optional.of(words.say("timeline.now", places));
    }

    /** What its undos have done. */
    public Content result(TimelineRow.Result result) {
        return result.messages() > 0
                ? words.say("timeline.result", result.messages(), result.time())
                : words.say("timeline.result.changes", result.time());
    }

    /** The text of the link that takes its undos back. */
    public String takeBack() {
        return words.text(isDeletion() ? "timeline.delete-again" : "timeline.undo-result");
    }

    /**
     * An undo that has only created an empty folder has made no change that could be taken back.
     */
    public boolean canTakeBack(TimelineRow.Result result) {
        return result.messages() > 0 || row.kind() != TimelineRow.Kind.MAILBOX_DELETED;
    }

    private boolean isRenamedInPlace() {
        return row.kind() == TimelineRow.Kind.MAILBOX_RENAMED
                && row.target()
                        .filter(it -> it.parent().equals(row.mailbox().parent()))
                        .isPresent();
    }

    private boolean isDeletion() {
        return row.kind() == TimelineRow.Kind.DELETED
                || row.kind() == TimelineRow.Kind.MAILBOX_DELETED
                || row.emptied().orElse(0L) > 0;
    }

    /** The path of its icon, in SVG on 24 by 24 units. */
    public String icon() {
        String bin = "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13M10 11v5M14 11v5";
        String folder = "M3 5h6l2 3h10v11H3z";
        if (row.undone()) {
            return "M5 13l4 4L19 7";
        }
        return switch (row.kind()) {
            case DELETED, MARKED -> bin;
            case MOVED -> isDeletion() ? bin : "M4 12h16M14 6l6 6-6 6";
            case FLAGGED -> "M6 21V4h12l-3 4 3 4H6";
            case RESTORED -> "M9 5L4 10l5 5M4 10h11a4.5 4.5 0 0 1 0 9h-3";
            case MAILBOX_DELETED -> folder + "M10 11.5l4 4M14 11.5l-4 4";
            case MAILBOX_RENAMED -> folder + "M8 13.5h7M13 11l2.5 2.5L13 16";
        };
    }
}
