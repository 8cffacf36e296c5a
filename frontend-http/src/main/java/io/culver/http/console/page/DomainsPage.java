package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.DomainName;
import io.culver.node.account.QuotaAmount;
import io.culver.node.domain.AddDomain;
import io.culver.node.domain.ChangeDomain;
import io.culver.node.domain.Domain;
import io.culver.node.domain.ListDomains;
import io.culver.node.domain.RemoveDomain;
import io.culver.node.domain.ShowDomain;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Domains with their limits. */
final class DomainsPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/domains", DomainsPage::list),
                    Route.post("/domains/add", DomainsPage::add, DomainsPage::list),
                    Route.get("/domains/show", DomainsPage::show),
                    Route.post("/domains/change", DomainsPage::change, DomainsPage::show),
                    Route.post("/domains/remove", DomainsPage::remove, DomainsPage::show));

    private DomainsPage() {}

    private static Response list(Visit visit) {
        Listing<Domain> domains =
                Listing.of(
                        visit,
                        (after, limit) -> {
                            var page = visit.run(new ListDomains(after, limit));
                            return new Listing<>(page.domains(), page.next());
                        });
        return visit.show("domains", Map.of("domains", domains));
    }

    private static Response add(Visit visit) {
        DomainName domain = domain(visit);
        Optional<QuotaAmount> none = Optional.empty();
        var _ =
                visit.run(
                        new AddDomain(
                                domain,
                                visit.form().text("displayName"),
                                none,
                                none,
                                none,
                                none,
                                none));
        return Response.seeOther(
                Link.to("/domains/show", "domain", domain, "done", "domain-added"));
    }

    private static Response show(Visit visit) {
        return visit.show("domain", Map.of("shown", visit.run(new ShowDomain(domain(visit)))));
    }

    private static Response change(Visit visit) {
        Form form = visit.form();
        DomainName domain = domain(visit);
        var _ =
                visit.run(
                        new ChangeDomain(
                                domain,
                                Optional.of(form.entered("displayName").strip()),
                                amount(form, "storage", "default"),
                                amount(form, "messages", "default"),
                                amount(form, "mailboxes", "default"),
                                amount(form, "maxAccounts", "unlimited"),
                                amount(form, "maxStorage", "unlimited")));
        return Response.seeOther(Link.to("/domains/show", "domain", domain, "done", "saved"));
    }

    /** Absent if the form lacks the field, as for callers who may not change it. */
    private static Optional<QuotaAmount> amount(Form form, String field, String ifEmpty) {
        return form.fields().containsKey(field)
                ? form.typed(field, QuotaAmount::new)
                        .or(() -> Optional.of(new QuotaAmount(ifEmpty)))
                : Optional.empty();
    }

    private static Response remove(Visit visit) {
        var _ = visit.run(new RemoveDomain(domain(visit)));
        return visit.done("/domains", "domain-removed");
    }

    private static DomainName domain(Visit visit) {
        return visit.form().requiredTyped("domain", DomainName::new);
    }
}
