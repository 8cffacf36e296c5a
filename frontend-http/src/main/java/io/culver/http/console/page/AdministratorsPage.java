package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.access.AddAdministrator;
import io.culver.node.access.ListAdministrators;
import io.culver.node.access.RemoveAdministrator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Who administers, and with which rights. */
final class AdministratorsPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/administrators", AdministratorsPage::show),
                    Route.post(
                            "/administrators/add",
                            AdministratorsPage::add,
                            AdministratorsPage::show),
                    Route.post(
                            "/administrators/remove",
                            AdministratorsPage::remove,
                            AdministratorsPage::show));

    private AdministratorsPage() {}

    private static Response show(Visit visit) {
        var list = new ListAdministrators(visit.form().text("after"), Optional.empty());
        return visit.show("administrators", Map.of("page", visit.run(list)));
    }

    private static Response add(Visit visit) {
        Form form = visit.form();
        var add =
                AddAdministrator.of(
                        form.requiredTyped("name", LoginName::new),
                        form.typed("domains", AdministratorsPage::domains).orElse(List.of()),
                        form.has("support"),
                        form.has("readOnly"),
                        form.date("expires").map(it -> it.atStartOfDay(form.zone()).toInstant()));
        return visit.show(
                "administrator-added", Map.of("name", add.name(), "added", visit.run(add)));
    }

    private static List<DomainName> domains(String text) {
        return Stream.of(text.split("[\\s,]+", -1))
                .filter(it -> !it.isEmpty())
                .map(DomainName::new)
                .toList();
    }

    private static Response remove(Visit visit) {
        var remove =
                new RemoveAdministrator(
                        visit.form().required("administrator", LoginName.class), false);
        boolean leavesReceivers = !visit.run(remove).receivers().isEmpty();
        return visit.done(
                "/administrators", leavesReceivers ? "receivers-left" : "administrator-removed");
    }
}
