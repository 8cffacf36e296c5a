package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.node.access.ShowAccessTrail;
import io.culver.node.past.GiveConsent;
import io.culver.node.past.HistoryChange;
import io.culver.node.past.ShowConsent;
import io.culver.node.past.ShowHistory;
import io.culver.node.past.WithdrawConsent;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All changes of an account in words, and the user's consent for support. */
final class HistoryPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/history", HistoryPage::show),
                    Route.post("/history/allow", HistoryPage::allow, HistoryPage::show),
                    Route.post("/history/withdraw", HistoryPage::withdraw, HistoryPage::show));

    private HistoryPage() {}

    private static Response show(Visit visit) {
        return visit.show(
                "history",
                Map.of(
                        "changes",
                        changes(visit, visit.form().optional("after", String.class), Listing.SIZE),
                        "access",
                        visit.may(ShowAccessTrail.class)
                                ? visit.run(new ShowAccessTrail(visit.account())).changes()
                                : List.of(),
                        "consent",
                        visit.run(new ShowConsent(visit.account()))));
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

    private static Response allow(Visit visit) {
        var _ = visit.run(new GiveConsent(visit.account()));
        return visit.done("/history", "saved");
    }

    private static Response withdraw(Visit visit) {
        var _ = visit.run(new WithdrawConsent(visit.account()));
        return visit.done("/history", "saved");
    }
}
