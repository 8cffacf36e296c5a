package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.node.feature.past.HistoryChange;
import io.culver.node.feature.past.ShowConsent;
import io.culver.node.feature.past.ShowHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All changes of an account in words. */
final class HistoryPage {
    static final List<Route> ROUTES = List.of(Route.get("/timeline/changes", HistoryPage::show));

    private HistoryPage() {}

    private static Response show(Visit visit) {
        return visit.show(
                "history",
                Map.of(
                        "changes",
                        changes(
                                visit,
                                visit.form().optional("after", String.class),
                                Listing.SIZE)));
    }

    /** The latest first. */
    static Listing<HistoryChange> changes(Visit visit, Optional<String> start, int count) {
        LoginName account = visit.account();
        return Listing.of(
                start,
                count,
                (after, limit) -> {
                    var page =
                            visit.run(
                                    new ShowHistory(
                                            account,
                                            Optional.empty(),
                                            Optional.empty(),
                                            Optional.empty(),
                                            true,
                                            true,
                                            after,
                                            limit));
                    return new Listing<>(
                            page.changes().stream()
                                    .filter(it -> it.kind() != HistoryChange.Kind.RESERVE)
                                    .toList(),
                            page.next());
                });
    }

    /** Whether results have senders and subjects for this caller. */
    static boolean showsSubjects(Visit visit) {
        return visit.isOwn() || visit.run(new ShowConsent(visit.account())).until().isPresent();
    }
}
