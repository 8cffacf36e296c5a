package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.node.access.Access;
import io.culver.node.past.ChangeAuthor;
import io.culver.node.past.ListActivity;
import io.culver.node.past.Undo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes back what one program has changed. */
public final class UndoPage {
    /** What the first preview covers, before the program's last change. */
    private static final Duration FIRST_SPAN = Duration.ofHours(1);

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/devices/undo", UndoPage::preview)
                            .orElse(visit -> visit.show("undo", Map.of())),
                    Route.post("/devices/undo", UndoPage::undo, UndoPage::preview));

    private UndoPage() {}

    /** The preview for a device; empty for a guest whom the caller may not know. */
    public static Optional<String> link(Visit visit, ListActivity.Device device) {
        ChangeAuthor by = device.by();
        if (by.guest() && by.name().filter(it -> !it.equals(Access.HIDDEN)).isEmpty()) {
            return Optional.empty();
        }
        Instant since = device.lastChange().minus(FIRST_SPAN);
        return Optional.of(
                visit.link(
                        "/devices/undo",
                        "program",
                        by.program(),
                        "credential",
                        by.credential(),
                        "guest",
                        by.name().filter(_ -> by.guest()),
                        "since",
                        since.isBefore(device.firstChange()) ? device.firstChange() : since));
    }

    private static Response preview(Visit visit) {
        Undo undo = operation(visit, Optional.empty(), true);
        return visit.show(
                "undo",
                Map.of(
                        "undo",
                        undo,
                        "plan",
                        visit.run(undo),
                        "isShown",
                        HistoryPage.showsSubjects(visit)));
    }

    /** Ends at the time of the preview, so that it does no more than that has shown. */
    private static Response undo(Visit visit) {
        return TasksPage.start(visit, operation(visit, visit.form().time("until"), false));
    }

    private static Undo operation(Visit visit, Optional<Instant> until, boolean isPreview) {
        Form form = visit.form();
        return new Undo(
                visit.account(),
                List.of(),
                form.text("credential"),
                Optional.of(form.entered("program"))
                        .filter(_ -> form.fields().containsKey("program")),
                form.optional("guest", LoginName.class),
                form.time("since").orElseThrow(() -> Form.missing("since")),
                until,
                isPreview);
    }
}
