package io.culver.node.feature.past;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A row of the timeline in sentences, for a terminal. */
final class RowText {
    private static final String INDENT = "    ";

    private RowText() {}

    static List<String> lines(TimelineRow row) {
        List<String> lines = new ArrayList<>();

        lines.add(
                "%s  %s  %s"
                        .formatted(
                                row.owner().isEmpty() ? row.id().shortForm() : row.id(),
                                row.time().truncatedTo(ChronoUnit.SECONDS),
                                sentence(row)));
        details(row).stream()
                .filter(it -> !it.isBlank())
                .forEach(it -> lines.add(INDENT + it.strip()));
        return lines;
    }

    private static String sentence(TimelineRow row) {
        String messages = count(row.messages(), "message");
        String from = name(row.mailbox(), row.owner());
        String tree = from + row.below().map(it -> " and " + it + " below it").orElse("");
        String to = row.target().map(it -> name(it, row.targetOwner())).orElse("another mailbox");
        return switch (row.kind()) {
                    case DELETED -> messages + " deleted from " + from;
                    case MOVED -> messages + " moved from " + from + " to " + to;
                    case MARKED -> messages + " marked as deleted in " + from;
                    case FLAGGED -> "flags of " + messages + " changed in " + from;
                    case RESTORED -> messages + " restored to " + from;
                    case MAILBOX_DELETED -> "mailbox " + tree + " deleted with " + messages;
                    case MAILBOX_RENAMED ->
                            "mailbox " + tree + " renamed to " + to + " with " + messages;
                }
                + row.emptied().map(it -> ", " + it + " then deleted there").orElse("");
    }

    private static List<String> details(TimelineRow row) {
        List<String> details = new ArrayList<>(List.of(row.by().text()));
        row.subjects()
                .forEach(it -> details.add("-" + Heading.text(Optional.empty(), Optional.of(it))));
        row.copies().forEach(it -> details.add(it.text()));
        row.result().ifPresent(it -> details.add(result(row, it)));
        details.add(
                switch (row.offer()) {
                    case UNDO -> "";
                    case ASK -> "undoing this removes mail";
                    case NONE -> row.result().isPresent() ? "" : "nothing is left to undo";
                });
        return details;
    }

    private static String result(TimelineRow row, TimelineRow.Result it) {
        return "%s at %s%s"
                .formatted(
                        row.undone() ? "undone" : "undone for " + count(it.messages(), "message"),
                        it.time().truncatedTo(ChronoUnit.SECONDS),
                        it.by().text());
    }

    private static String name(MailboxName mailbox, Optional<LoginName> owner) {
        return "\"" + mailbox + '"' + owner.map(it -> " of " + it).orElse("");
    }

    private static String count(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }
}
