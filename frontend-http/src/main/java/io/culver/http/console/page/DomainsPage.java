package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.domain.AddDomain;
import io.culver.node.admin.domain.Brands;
import io.culver.node.admin.domain.ChangeDomain;
import io.culver.node.admin.domain.Domain;
import io.culver.node.admin.domain.ListDomains;
import io.culver.node.admin.domain.RemoveDomain;
import io.culver.node.admin.domain.ResumeDomain;
import io.culver.node.admin.domain.SetBrand;
import io.culver.node.admin.domain.ShowDomain;
import io.culver.node.admin.domain.ShowDomainAudit;
import io.culver.node.admin.domain.SuspendDomain;
import io.culver.node.frame.access.AddSupport;
import io.culver.node.frame.access.ListSupport;
import io.culver.node.frame.access.RemoveSupport;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.file.DeleteFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Domains with their limits. */
final class DomainsPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/domains", DomainsPage::list),
                    Route.post("/domains/add", DomainsPage::add, DomainsPage::list),
                    Route.get("/domains/show", DomainsPage::show),
                    Route.post("/domains/change", DomainsPage::change, DomainsPage::show),
                    Route.post(
                            "/domains/remove",
                            Confirmation.before("domain", "domain", DomainsPage::remove),
                            DomainsPage::show),
                    Route.post(
                            "/domains/suspend",
                            Confirmation.before(
                                    "suspension",
                                    "domain",
                                    visit -> saved(visit, new SuspendDomain(domain(visit)))),
                            DomainsPage::show),
                    Route.post(
                            "/domains/resume",
                            visit -> saved(visit, new ResumeDomain(domain(visit))),
                            DomainsPage::show),
                    Route.get("/domains/audit", DomainsPage::audit),
                    Route.post("/domains/brand", DomainsPage::brand, DomainsPage::show),
                    Route.post("/domains/logo", DomainsPage::logo, DomainsPage::show),
                    Route.post("/domains/appoint", DomainsPage::appoint, DomainsPage::show),
                    Route.post("/domains/dismiss", DomainsPage::dismiss, DomainsPage::show));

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
        visit.run(
                new AddDomain(
                        domain, visit.form().text("displayName"), none, none, none, none, none));
        return Response.seeOther(
                Link.to("/domains/show", "domain", domain, "done", "domain-added"));
    }

    private static Response show(Visit visit) {
        return visit.show(
                "domain",
                Map.of(
                        "shown",
                        visit.run(new ShowDomain(domain(visit))),
                        "support",
                        visit.run(new ListSupport(domain(visit))).names()));
    }

    private static Response change(Visit visit) {
        Form form = visit.form();
        DomainName domain = domain(visit);
        if (Stream.of(
                        "displayName",
                        "storage",
                        "messages",
                        "mailboxes",
                        "maxAccounts",
                        "maxStorage")
                .noneMatch(form::isChanged)) {
            return done(visit, "unchanged");
        }
        return saved(
                visit,
                new ChangeDomain(
                        domain,
                        form.changed("displayName").map(String::strip),
                        Amounts.changedSize(form, "storage", "default"),
                        Amounts.changed(form, "messages", "default"),
                        Amounts.changed(form, "mailboxes", "default"),
                        Amounts.changed(form, "maxAccounts", "unlimited"),
                        Amounts.changedSize(form, "maxStorage", "unlimited")));
    }

    private static Response remove(Visit visit) {
        RemoveDomain.Removed removed = visit.run(new RemoveDomain(domain(visit)));
        boolean leavesAccess = !removed.administrators().isEmpty();
        return visit.done("/domains", leavesAccess ? "domain-partly-removed" : "domain-removed");
    }

    private static Response audit(Visit visit) {
        return visit.show(
                "audit",
                Map.of(
                        "domain",
                        domain(visit),
                        "page",
                        visit.run(
                                new ShowDomainAudit(
                                        domain(visit),
                                        visit.form().text("after"),
                                        Optional.of(Listing.SIZE)))));
    }

    private static Response brand(Visit visit) {
        Form form = visit.form();
        if (Stream.of("brand", "colour", "noLogo").noneMatch(form::isChanged)) {
            return done(visit, "unchanged");
        }
        return saved(
                visit,
                new SetBrand(
                        domain(visit),
                        form.changed("brand").map(String::strip),
                        form.changed("colour").map(String::strip),
                        Optional.empty(),
                        form.has("noLogo")));
    }

    private static Response logo(Visit visit) {
        DomainName domain = domain(visit);
        StoredFile file = Upload.storeSmall(visit, "logo", Brands.LOGO_OCTETS);
        try {
            return saved(
                    visit,
                    new SetBrand(
                            domain, Optional.empty(), Optional.empty(), Optional.of(file), false));
        } finally {
            visit.run(new DeleteFile(file.value()));
        }
    }

    private static Response appoint(Visit visit) {
        return saved(
                visit,
                new AddSupport(domain(visit), visit.form().requiredTyped("user", LoginName::new)));
    }

    private static Response dismiss(Visit visit) {
        return saved(
                visit,
                new RemoveSupport(domain(visit), visit.form().required("removed", String.class)));
    }

    private static Response saved(Visit visit, Operation<?, ?> change) {
        visit.run(change);
        return done(visit, "saved");
    }

    private static Response done(Visit visit, String notice) {
        return Response.seeOther(Link.to("/domains/show", "domain", domain(visit), "done", notice));
    }

    private static DomainName domain(Visit visit) {
        return visit.form().requiredTyped("domain", DomainName::new);
    }
}
