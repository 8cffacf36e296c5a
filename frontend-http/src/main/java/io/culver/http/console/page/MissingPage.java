package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.node.account.ShowAccount;
import io.culver.node.past.BringBack;
import io.culver.node.past.ListMessages;
import io.culver.node.past.ListMissing;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Mail that has vanished, and the way back. */
final class MissingPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/missing", MissingPage::show),
                    Route.get("/missing/look", MissingPage::preview),
                    Route.get("/missing/messages", MissingPage::messages),
                    Route.post(
                            "/missing/bring-back", MissingPage::bringBack, MissingPage::preview));

    private MissingPage() {}

    private static Response show(Visit visit) {
        LoginName account = visit.account();
        Listing<ListMissing.Entry> losses =
                Listing.of(
                        visit,
                        (after, limit) -> {
                            var page =
                                    visit.run(
                                            new ListMissing(
                                                    account,
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    after,
                                                    limit));
                            return new Listing<>(page.losses(), page.next());
                        });
        return visit.show(
                "missing",
                Map.of("losses", losses, "kept", visit.run(new ShowAccount(account)).retention()));
    }

    private static Response preview(Visit visit) {
        return visit.show(
                "bring-back",
                Map.of(
                        "plan",
                        visit.run(operation(visit, true)),
                        "loss",
                        loss(visit),
                        "isShown",
                        HistoryPage.showsSubjects(visit)));
    }

    private static Response messages(Visit visit) {
        LoginName account = visit.account();
        Optional<String> loss = Optional.of(loss(visit));
        return PastPage.messages(
                visit,
                visit.words().say("messages.of-loss"),
                visit.link("/missing/messages", "loss", loss),
                (after, limit) -> {
                    var page =
                            visit.run(
                                    new ListMessages(
                                            account,
                                            loss,
                                            Optional.empty(),
                                            Optional.empty(),
                                            after,
                                            limit));
                    return new Listing<>(page.messages(), page.next());
                });
    }

    private static Response bringBack(Visit visit) {
        return TasksPage.start(visit, operation(visit, false));
    }

    private static String loss(Visit visit) {
        return visit.form().required("loss", String.class);
    }

    private static BringBack operation(Visit visit, boolean isPreview) {
        List<EmailId> chosen = visit.form().optional("message", EmailId.class).stream().toList();
        return new BringBack(
                visit.account(),
                List.of(loss(visit)),
                Optional.empty(),
                Optional.empty(),
                chosen,
                isPreview);
    }
}
