package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.text.Words;
import io.culver.http.web.Response;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.feature.past.FindMessages;
import io.culver.node.feature.past.ListUndelivered;
import io.culver.node.feature.past.Recovery;
import io.culver.node.feature.past.RowId;
import io.culver.node.feature.past.ShowRow;
import io.culver.node.feature.past.ShowStory;
import io.culver.node.feature.past.ShowTimeline;
import io.culver.node.feature.past.TimelineRow;
import io.culver.node.feature.past.UndoRow;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What has left its place, and the way back. An undo asks first only if it can remove mail. */
final class TimelinePage {
    /** With its angle brackets, which tell it from a sender's address. */
    private static final Pattern MESSAGE_ID = Pattern.compile("<[^<>\\s]+>");

    private static final Optional<Integer> SIZE = Optional.of(Listing.SIZE);

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/timeline", TimelinePage::show),
                    Route.get("/timeline/row", TimelinePage::row),
                    Route.get("/timeline/story", TimelinePage::story),
                    Route.get("/timeline/undelivered", TimelinePage::undelivered),
                    Route.get("/timeline/undo", TimelinePage::ask),
                    Route.post("/timeline/undo", TimelinePage::undo, TimelinePage::row));

    private TimelinePage() {}

    private static Response show(Visit visit) {
        Form form = visit.form();
        LoginName account = visit.account();
        Optional<String> text = form.text("q");
        boolean isShown = HistoryPage.showsSubjects(visit);
        if (isMessageId(text, isShown)) {
            return Response.seeOther(visit.link("/timeline/story", "q", text));
        }
        Map<String, Object> values = new HashMap<>();
        ShowTimeline.Page page =
                visit.run(
                        new ShowTimeline(
                                account,
                                text,
                                form.optional("mailbox", MailboxName.class),
                                form.text("device"),
                                form.optional("owner", LoginName.class),
                                form.text("after"),
                                SIZE));
        values.put("page", page);
        values.put("days", byDay(page.rows(), visit.words()));
        values.put("kept", visit.run(new ShowAccount(account)).retention());
        values.put("isShown", isShown);
        if (text.isPresent() && !form.has("after")) {
            values.put("found", visit.run(new FindMessages(account, text.get())));
            values.put(
                    "undelivered",
                    visit.run(new ListUndelivered(account, text, Optional.empty(), SIZE))
                            .messages());
        }
        return visit.show("timeline", values);
    }

    private static Map<String, List<TimelineRow>> byDay(List<TimelineRow> rows, Words words) {
        return rows.stream()
                .collect(
                        Collectors.groupingBy(
                                it -> words.heading(it.time()),
                                LinkedHashMap::new,
                                Collectors.toList()));
    }

    private static boolean isMessageId(Optional<String> text, boolean showsSubjects) {
        return text.filter(it -> !showsSubjects || MESSAGE_ID.matcher(it).matches()).isPresent();
    }

    private static Response row(Visit visit) {
        Form form = visit.form();
        List<Recovery.Shortage> shortages =
                form.has("full") ? visit.run(operation(visit, true)).shortages() : List.of();
        return visit.show(
                "row",
                Map.of(
                        "shortages",
                        shortages,
                        "page",
                        visit.run(
                                new ShowRow(
                                        visit.account(),
                                        form.required("row", RowId.class),
                                        form.text("q"),
                                        form.text("after"),
                                        SIZE)),
                        "isShown",
                        HistoryPage.showsSubjects(visit)));
    }

    private static Response undo(Visit visit) {
        UndoRow undo = operation(visit, false);
        // An id does not show that its undo moves mail to Trash, so that row's form says it.
        boolean removes = undo.row().mayRemove() || visit.form().has("removes");
        return !visit.form().has("confirmed") && (removes || hasNewReaders(visit))
                ? ask(visit)
                : TasksPage.start(visit, undo);
    }

    private static boolean hasNewReaders(Visit visit) {
        try {
            return !visit.run(operation(visit, true)).newReaders().isEmpty();
        } catch (MailException refusal) {
            if (refusal.isTemporary()) {
                throw refusal;
            }
            return false; // the undo is refused alike, and its page explains that
        }
    }

    /** Shows what an undo would do. */
    private static Response ask(Visit visit) {
        UndoRow preview = operation(visit, true);
        try {
            return visit.show("take-back", Map.of("undo", preview, "plan", visit.run(preview)));
        } catch (MailException refusal) {
            throw visit.explain(
                            refusal.error(), String.valueOf(refusal.getMessage()), "/timeline/row")
                    .refusal();
        }
    }

    private static UndoRow operation(Visit visit, boolean isPreview) {
        Form form = visit.form();
        List<EmailId> ticked = form.all("message", EmailId.class);
        if (form.has("ticked") && ticked.isEmpty()) {
            throw Failure.of(400, "error.none-ticked").refusal();
        }
        return new UndoRow(
                visit.account(),
                form.required("row", RowId.class),
                form.text("q").filter(_ -> ticked.isEmpty()),
                ticked,
                isPreview,
                form.has("readers"));
    }

    private static Response story(Visit visit) {
        Optional<EmailId> message = visit.form().optional("message", EmailId.class);
        Optional<String> text = visit.form().text("q");
        boolean isShown = HistoryPage.showsSubjects(visit);
        if (message.isEmpty() && !isMessageId(text, isShown)) {
            return Response.seeOther(visit.link("/timeline", "q", text));
        }
        return visit.show(
                "story",
                Map.of(
                        "told",
                        visit.run(
                                new ShowStory(
                                        visit.account(),
                                        message,
                                        text.filter(_ -> message.isEmpty()))),
                        "isShown",
                        isShown));
    }

    private static Response undelivered(Visit visit) {
        return visit.show(
                "undelivered",
                Map.of(
                        "page",
                        visit.run(
                                new ListUndelivered(
                                        visit.account(),
                                        Optional.empty(),
                                        visit.form().text("after"),
                                        SIZE)),
                        "isShown",
                        HistoryPage.showsSubjects(visit)));
    }
}
