package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.node.admin.account.Switch;
import io.culver.node.admin.sieve.Absence;
import io.culver.node.admin.sieve.SetAbsence;
import io.culver.node.admin.sieve.ShowAbsence;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The absence note. Its days are the reader's: it ends when the last one does. */
final class AbsencePage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/absence", AbsencePage::show),
                    Route.post("/absence", AbsencePage::save, AbsencePage::show));

    private AbsencePage() {}

    private static Response show(Visit visit) {
        Absence note = visit.run(new ShowAbsence(visit.account()));
        ZoneId zone = visit.words().zone();
        return visit.show(
                "absence",
                Map.of(
                        "note",
                        note,
                        "firstDay",
                        note.from().map(it -> LocalDate.ofInstant(it, zone).toString()).orElse(""),
                        "lastDay",
                        note.until()
                                .map(it -> LocalDate.ofInstant(it.minusSeconds(1), zone).toString())
                                .orElse("")));
    }

    private static Response save(Visit visit) {
        Form form = visit.form();
        Absence stored = visit.run(new ShowAbsence(visit.account()));
        // The page asks the user to save a note that another program has stopped.
        boolean isStopped = stored.on() && !stored.running();
        if (!isStopped
                && Stream.of("on", "from", "until", "subject", "text").noneMatch(form::isChanged)) {
            return visit.done("/absence", "unchanged");
        }
        boolean isOn = form.has("on");
        Function<LocalDate, Instant> begin = it -> it.atStartOfDay(form.zone()).toInstant();
        Optional<Instant> from =
                form.isChanged("from") ? form.date("from").map(begin) : stored.from();
        Optional<Instant> until =
                form.isChanged("until")
                        ? form.date("until").map(it -> it.plusDays(1)).map(begin)
                        : stored.until();
        if (isOn && form.text("text").isEmpty()) {
            throw Form.missing("text");
        }
        if (from.isPresent() && until.isPresent() && !until.get().isAfter(from.get())) {
            throw Failure.in("until", "absence.ends-first").refusal();
        }
        visit.run(
                new SetAbsence(
                        visit.account(),
                        isOn ? Switch.ON : Switch.OFF,
                        form.changed("subject"),
                        form.changed("text").map(it -> it.replace("\r\n", "\n")),
                        from,
                        until));
        return visit.done("/absence", isOn ? "absence-on" : "absence-off");
    }
}
