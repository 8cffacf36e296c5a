package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.account.ChangeAlias;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.RenameAccount;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.listing.SetPerson;
import io.culver.node.feature.transfer.ExportMail;
import io.culver.node.feature.transfer.ImportMail;
import java.util.List;
import java.util.Optional;

/** What an administrator does to one account: its names, its mail as files, and its end. */
final class ManagePage {
    static final List<Route> ROUTES =
            List.of(
                    post("person", ManagePage::setPerson),
                    post("alias", visit -> alias(visit, "alias", false)),
                    post("unalias", visit -> alias(visit, "removed", true)),
                    post("rename", ManagePage::rename),
                    post("delete", Confirmation.before("delete", "account", ManagePage::delete)),
                    post("erase", Confirmation.before("erase", "account", ManagePage::erase)),
                    post("export", ManagePage::export),
                    post("import", ManagePage::importFile),
                    post("fetch", ManagePage::importServer));

    private ManagePage() {}

    private static Route post(String name, Route.Page change) {
        return Route.post("/manage/" + name, change, AccountPage::show);
    }

    private static Response setPerson(Visit visit) {
        if (!visit.form().isChanged("person")) {
            return visit.done("/account", "unchanged");
        }
        visit.run(new SetPerson(visit.account(), visit.form().entered("person")));
        return visit.done("/account", "saved");
    }

    private static Response alias(Visit visit, String field, boolean removes) {
        visit.run(
                new ChangeAlias(
                        visit.account(),
                        removes
                                ? visit.form().required(field, LoginName.class)
                                : TypedAddress.in(visit, field),
                        removes));
        return visit.done("/account", "saved");
    }

    private static Response rename(Visit visit) {
        LoginName next = TypedAddress.inKnownDomain(visit, "newName");
        visit.run(new RenameAccount(visit.account(), next, visit.form().has("keep")));
        return Response.seeOther(Link.to("/account", "account", next, "done", "saved"));
    }

    private static Response delete(Visit visit) {
        visit.run(new DeleteAccount(visit.account(), false));
        return Response.seeOther(Link.to("/accounts/undelete", "done", "deleted"));
    }

    private static Response erase(Visit visit) {
        visit.run(new DeleteAccount(visit.account(), true));
        return Response.seeOther(Link.to("/accounts", "done", "erased"));
    }

    private static Response export(Visit visit) {
        return TasksPage.start(
                visit, new ExportMail(visit.account(), Optional.empty(), Optional.empty()));
    }

    private static Response importFile(Visit visit) {
        visit.run(new ShowAccount(visit.account())); // before the file is sent
        return TasksPage.start(
                visit,
                ImportMail.of(
                        visit.account(),
                        Optional.of(Upload.store(visit, "mail")),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private static Response importServer(Visit visit) {
        Form form = visit.form();
        return TasksPage.start(
                visit,
                ImportMail.of(
                        visit.account(),
                        Optional.empty(),
                        Optional.of(
                                form.requiredTyped(
                                        "server", it -> it.contains("://") ? it : "imaps://" + it)),
                        Optional.of(form.requiredTyped("user", it -> it)),
                        Optional.of(form.required("password", Secret.class))));
    }
}
