package io.culver.http.console.page;

import io.culver.http.console.frame.Cookie;
import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.account.AddAccounts;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.admin.listing.ListDeletedAccounts;
import io.culver.node.feature.standby.EraseAccount;
import io.culver.node.frame.api.StoredFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists accounts, and adds them. */
public final class AccountsPage {

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/accounts", AccountsPage::list)
                            .orElse(visit -> visit.show("accounts", Map.of())),
                    Route.get("/accounts/csv", visit -> AccountTable.of(visit).csv()),
                    Route.post("/accounts/several", SeveralAccounts::act, AccountsPage::list),
                    Route.get("/accounts/undelete", AccountsPage::deleted)
                            .orElse(visit -> visit.show("undelete", Map.of())),
                    Route.post("/accounts/undelete", AccountsPage::undelete, AccountsPage::deleted),
                    Route.post(
                            "/accounts/erase",
                            Confirmation.before("erase", "name", AccountsPage::erase),
                            AccountsPage::deleted),
                    Route.get("/accounts/add", AccountsPage::form),
                    Route.post("/accounts/add", AccountsPage::add, AccountsPage::form),
                    Route.post("/accounts/preview", AccountsPage::preview, AccountsPage::form),
                    Route.post("/accounts/import", AccountsPage::addAll, AccountsPage::form));

    private AccountsPage() {}

    private static Response list(Visit visit) {
        return AccountTable.of(visit).show();
    }

    private static Response deleted(Visit visit) {
        Listing.Source<ListDeletedAccounts.Deleted> source =
                (after, _) -> {
                    var page = visit.run(new ListDeletedAccounts(after, Optional.of(Listing.SIZE)));
                    return new Listing<>(page.accounts(), page.next());
                };
        // Each call scans all deletions, so the first that finds any is enough.
        var deleted = Listing.of(visit.form().text("after"), 1, source);
        return visit.show("undelete", Map.of("deleted", deleted));
    }

    private static Response erase(Visit visit) {
        visit.run(
                new EraseAccount(
                        visit.form().requiredTyped("name", LoginName::new),
                        visit.form().text("id")));
        return visit.done("/accounts/undelete", "erasure-ordered");
    }

    private static Response undelete(Visit visit) {
        LoginName name = visit.form().requiredTyped("name", LoginName::new);
        visit.run(new UndeleteAccount(name));
        return Response.seeOther(Link.to("/account", "account", name, "done", "undeleted"));
    }

    private static Response form(Visit visit) {
        return visit.show("add-accounts", Map.of());
    }

    private static Response add(Visit visit) {
        LoginName name = TypedAddress.inKnownDomain(visit, "name");
        visit.run(AddAccounts.of(name, visit.form().required("password", Secret.class)));
        return Response.seeOther(Link.to("/account", "account", name, "done", "account-added"));
    }

    private static Response preview(Visit visit) {
        if (!visit.administers(AddAccounts.class)) { // before the file takes memory
            throw Failure.of(403, "error.permission-denied").refusal();
        }
        StoredFile file = Upload.store(visit, "accounts");
        long task = TasksPage.run(visit, AddAccounts.of(file, Optional.empty(), true));
        return Cookie.UPLOAD.set(
                task + "." + file.value(),
                visit.request(),
                Response.seeOther(Link.to("/tasks/show", "task", task)));
    }

    /** The file of a preview, if that is the last one of this browser. */
    public static Optional<StoredFile> previewed(Visit visit, long task) {
        return Cookie.UPLOAD
                .in(visit.request())
                .filter(it -> it.startsWith(task + "."))
                .map(it -> new StoredFile(it.substring(it.indexOf('.') + 1)));
    }

    private static Response addAll(Visit visit) {
        StoredFile file =
                visit.form()
                        .number("task")
                        .flatMap(it -> previewed(visit, it))
                        .orElseThrow(() -> Failure.of(409, "import.stale").refusal());
        long task = TasksPage.run(visit, AddAccounts.of(file, Optional.empty(), false));
        return Cookie.UPLOAD.set(
                "", visit.request(), Response.seeOther(Link.to("/tasks/show", "task", task)));
    }
}
