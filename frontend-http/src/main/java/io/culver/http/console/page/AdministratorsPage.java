package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.text.Words;
import io.culver.http.web.Response;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.ListAdministrators;
import io.culver.node.frame.access.RemoveAdministrator;
import io.culver.node.frame.api.Right;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Who administers, and with which rights. */
final class AdministratorsPage {
    private static final List<Right> CHOSEN = List.copyOf(EnumSet.range(Right.LOOKUP, Right.LINKS));

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/administrators", AdministratorsPage::show),
                    Route.post(
                            "/administrators/add",
                            AdministratorsPage::add,
                            AdministratorsPage::show),
                    Route.post(
                            "/administrators/remove",
                            Confirmation.before(
                                    "administrator", "administrator", AdministratorsPage::remove),
                            AdministratorsPage::show));

    private AdministratorsPage() {}

    private static Response show(Visit visit) {
        var list = new ListAdministrators(visit.form().text("after"), Optional.empty());
        return visit.show("administrators", Map.of("page", visit.run(list), "rights", CHOSEN));
    }

    private static Response add(Visit visit) {
        Form form = visit.form();
        var add =
                new AddAdministrator(
                        form.requiredTyped("name", LoginName::new),
                        form.typed("domains", it -> words(it, DomainName::new)).orElse(List.of()),
                        form.has("support"),
                        form.has("readOnly"),
                        form.date("expires").map(it -> it.atStartOfDay(form.zone()).toInstant()),
                        false,
                        CHOSEN.stream().filter(it -> form.has(Words.key("right", it))).toList(),
                        form.typed("networks", it -> words(it, Network::parse)).orElse(List.of()));
        return visit.show(
                "administrator-added", Map.of("name", add.name(), "added", visit.run(add)));
    }

    private static <T> List<T> words(String text, Function<String, T> parser) {
        return Stream.of(text.split("[\\s,]+", -1))
                .filter(it -> !it.isEmpty())
                .map(parser)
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
