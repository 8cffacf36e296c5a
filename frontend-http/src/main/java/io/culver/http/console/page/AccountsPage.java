package io.culver.http.console.page;

import io.culver.http.console.frame.Cookie;
import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.account.AddAccounts;
import io.culver.node.api.StoredFile;
import io.culver.node.listing.ListAccounts;
import io.culver.node.listing.ListedAccount;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists accounts, and adds them. */
public final class AccountsPage {
    /** Which accounts the list has. */
    public enum Filter {
        ALL,
        NEARLY_FULL,
        UNUSED,
        DISABLED
    }

    private static final Duration UNUSED_FOR = Duration.ofDays(365);

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/accounts", AccountsPage::list)
                            .orElse(visit -> visit.show("accounts", Map.of())),
                    Route.get("/accounts/add", AccountsPage::form),
                    Route.post("/accounts/add", AccountsPage::add, AccountsPage::form),
                    Route.post("/accounts/preview", AccountsPage::preview, AccountsPage::form),
                    Route.post("/accounts/import", AccountsPage::addAll, AccountsPage::form));

    private AccountsPage() {}

    private static Response list(Visit visit) {
        Optional<DomainName> domain = visit.form().typed("domain", DomainName::new);
        Filter filter = visit.form().optional("filter", Filter.class).orElse(Filter.ALL);
        Optional<Instant> unusedSince =
                Optional.of(visit.words().now().minus(UNUSED_FOR))
                        .filter(_ -> filter == Filter.UNUSED);
        Listing<ListedAccount> accounts =
                Listing.of(
                        visit,
                        (after, limit) -> {
                            var page =
                                    visit.run(
                                            new ListAccounts(
                                                    domain,
                                                    filter == Filter.DISABLED,
                                                    filter == Filter.NEARLY_FULL,
                                                    unusedSince,
                                                    false,
                                                    true,
                                                    true,
                                                    after,
                                                    limit));
                            return new Listing<>(page.accounts(), page.next());
                        });
        return visit.show(
                "accounts",
                Map.of(
                        "accounts",
                        new Listing<>(
                                accounts.entries().stream()
                                        .sorted(Comparator.comparing(it -> it.account().value()))
                                        .toList(),
                                accounts.next())));
    }

    private static Response form(Visit visit) {
        return visit.show("add-accounts", Map.of());
    }

    private static Response add(Visit visit) {
        LoginName name = visit.form().requiredTyped("name", LoginName::new);
        var _ = visit.run(AddAccounts.of(name, visit.form().required("password", Secret.class)));
        return Response.seeOther(Link.to("/account", "account", name, "done", "account-added"));
    }

    private static Response preview(Visit visit) {
        if (!visit.administers(AddAccounts.class)) { // before the file takes memory
            throw Failure.of(403, "error.permission-denied").refusal();
        }
        StoredFile file = Upload.store(visit);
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
