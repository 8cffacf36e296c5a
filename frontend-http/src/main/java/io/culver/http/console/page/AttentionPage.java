package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.node.admin.domain.Domain;
import io.culver.node.admin.domain.ListDomains;
import io.culver.node.admin.figures.ShowFigures;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An administrator's first page: the installation or their domains, and what needs attention. */
final class AttentionPage {
    static final List<Route> ROUTES = List.of(Route.get("/attention", AttentionPage::show));

    private static final int DOMAINS = 6;

    private AttentionPage() {}

    private static Response show(Visit visit) {
        if (!visit.has(Right.LOOKUP)) {
            throw Failure.of(403, "error.permission-denied").refusal();
        }
        var concerns = new Concerns(visit);
        List<Chart> charts = List.of();
        List<Domain> domains = List.of();
        if (visit.has(Right.SYSTEM)) {
            Optional<ShowFigures.Figures> figures = concerns.read(new ShowFigures(), "chart.title");
            charts = figures.map(it -> Chart.allOf(it, visit.words())).orElse(List.of());
            var checks = new SystemChecks(visit, concerns);
            checks.run(figures.map(ShowFigures.Figures::disks).orElse(List.of()));
            figures.ifPresent(it -> checks.twins(it.twins()));
        } else {
            var first = new ListDomains(Optional.empty(), Optional.of(DOMAINS));
            domains =
                    concerns.read(first, "domains.title")
                            .map(ListDomains.Page::domains)
                            .orElse(List.of());
        }
        new DomainChecks(visit, concerns).run();
        return visit.show(
                "attention",
                Map.of("charts", charts, "domains", domains, "concerns", concerns.worstFirst()));
    }
}
