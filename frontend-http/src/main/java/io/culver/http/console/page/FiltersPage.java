package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.MailboxName;
import io.culver.node.admin.sieve.AddRule;
import io.culver.node.admin.sieve.ListRules;
import io.culver.node.admin.sieve.RemoveRule;
import io.culver.node.admin.sieve.Rule;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Simple rules for arriving mail. */
final class FiltersPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/filters", FiltersPage::show),
                    Route.post("/filters/add", FiltersPage::add, FiltersPage::show),
                    Route.post("/filters/remove", FiltersPage::remove, FiltersPage::show));

    private FiltersPage() {}

    private static Response show(Visit visit) {
        return visit.show(
                "filters",
                Map.of(
                        "filters",
                        visit.run(new ListRules(visit.account())),
                        "folders",
                        SharingPage.folders(visit)));
    }

    private static Response add(Visit visit) {
        Form form = visit.form();
        Optional<MailboxName> folder = form.optional("fileInto", MailboxName.class);
        boolean isStored = folder.isPresent() || form.has("markRead") || form.has("flag");
        if (!isStored && !form.has("discard") && form.text("forward").isEmpty()) {
            throw Failure.of(400, "filters.no-action").refusal();
        }
        if (isStored && form.has("discard")) {
            throw Failure.of(400, "filters.discards-too").refusal();
        }
        // The question's page cannot pass a password on, and entering one confirms enough.
        return form.has("discard") && form.proof().isEmpty()
                ? Confirmation.before("discard", "value", FiltersPage::store).answer(visit)
                : store(visit);
    }

    private static Response store(Visit visit) {
        Form form = visit.form();
        visit.run(
                new AddRule(
                        visit.account(),
                        form.required("field", Rule.Part.class),
                        form.required("match", Rule.Match.class),
                        form.requiredTyped("value", it -> it),
                        form.optional("fileInto", MailboxName.class),
                        form.has("markRead"),
                        form.has("flag"),
                        form.has("discard"),
                        form.text("forward"),
                        form.proof()));
        return visit.done("/filters", "saved");
    }

    private static Response remove(Visit visit) {
        visit.run(new RemoveRule(visit.account(), visit.form().required("rule", String.class)));
        return visit.done("/filters", "saved");
    }
}
