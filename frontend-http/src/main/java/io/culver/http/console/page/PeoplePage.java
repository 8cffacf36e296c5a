package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.node.admin.listing.FindAccounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds an account by any of its names. */
final class PeoplePage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/people", PeoplePage::search)
                            .orElse(visit -> visit.show("people", Map.of())));

    private PeoplePage() {}

    private static Response search(Visit visit) {
        Optional<String> text = visit.form().text("q");
        if (text.isEmpty()) {
            return visit.show("people", Map.of());
        }
        Listing<FindAccounts.Match> found =
                find(
                        text.get(),
                        visit.form().optional("after", String.class),
                        (after, limit) -> {
                            var page =
                                    visit.run(
                                            new FindAccounts(
                                                    text.get(), Optional.empty(), after, limit));
                            return new Listing<>(page.accounts(), page.next());
                        });
        return visit.show("people", Map.of("found", found));
    }

    /**
     * A whole address is shown alone. The scan for names that contain it begins on the next page.
     */
    static Listing<FindAccounts.Match> find(
            String text, Optional<String> after, Listing.Source<FindAccounts.Match> source) {
        if (after.isEmpty() && text.indexOf('@') > 0) {
            Listing<FindAccounts.Match> first = source.read(after, Optional.of(1));
            if (first.entries().stream().anyMatch(FindAccounts.Match::exact)) {
                return first;
            }
        }
        return Listing.of(after, Listing.SIZE, source);
    }
}
