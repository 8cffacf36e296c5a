package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.feature.past.ComparePast;
import io.culver.node.feature.past.ListMessages;
import io.culver.node.feature.past.ListedMessage;
import io.culver.node.feature.past.RestoreMailboxes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Each folder now and at an earlier moment. */
final class PastPage {
    private static final Duration FIRST_AGE = Duration.ofHours(1);

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/timeline/past", PastPage::show)
                            .orElse(visit -> visit.show("past", Map.of("at", visit.words().now()))),
                    Route.get("/timeline/past/messages", PastPage::lookInside),
                    Route.get("/timeline/past/restore", PastPage::preview),
                    Route.post("/timeline/past/restore", PastPage::restore, PastPage::preview));

    private PastPage() {}

    private static Response show(Visit visit) {
        Instant at = visit.form().time("at").orElseGet(() -> anHourAgo(visit));
        return visit.show(
                "past", Map.of("at", at, "past", visit.run(new ComparePast(visit.account(), at))));
    }

    /** Or later, if the past is not kept that long. */
    private static Instant anHourAgo(Visit visit) {
        Duration half = visit.run(new ShowAccount(visit.account())).retention().dividedBy(2);
        Duration age = half.compareTo(FIRST_AGE) < 0 ? half : FIRST_AGE;
        return visit.words().now().minus(age).truncatedTo(ChronoUnit.SECONDS);
    }

    private static Response lookInside(Visit visit) {
        LoginName account = visit.account();
        MailboxName mailbox = visit.form().required("mailbox", MailboxName.class);
        Instant at = visit.form().required("at", Instant.class);
        return messages(
                visit,
                visit.words().say("messages.of-folder", mailbox, at),
                visit.link("/timeline/past/messages", "mailbox", mailbox, "at", at),
                (after, limit) -> {
                    var page =
                            visit.run(
                                    new ListMessages(
                                            account,
                                            Optional.empty(),
                                            Optional.of(mailbox),
                                            Optional.of(at),
                                            after,
                                            limit));
                    return new Listing<>(page.messages(), page.next());
                });
    }

    /** A page of messages, whose further pages are at {@code link}. */
    private static Response messages(
            Visit visit, Content lead, String link, Listing.Source<ListedMessage> source) {
        return visit.show(
                "messages",
                Map.of(
                        "lead",
                        lead,
                        "link",
                        link,
                        "messages",
                        Listing.of(visit, source),
                        "isShown",
                        HistoryPage.showsSubjects(visit)));
    }

    private static Response preview(Visit visit) {
        RestoreMailboxes restore = operation(visit, true);
        return visit.show(
                "restore",
                Map.of(
                        "restore",
                        restore,
                        "plan",
                        visit.run(restore),
                        "isShown",
                        HistoryPage.showsSubjects(visit)));
    }

    private static Response restore(Visit visit) {
        return TasksPage.start(visit, operation(visit, false));
    }

    private static RestoreMailboxes operation(Visit visit, boolean isPreview) {
        Form form = visit.form();
        return new RestoreMailboxes(
                visit.account(),
                form.required("at", Instant.class),
                form.optional("mailbox", MailboxName.class),
                Optional.empty(),
                isPreview,
                form.has("readers"));
    }
}
