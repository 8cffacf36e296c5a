package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.Secret;
import io.culver.model.login.AppPassword;
import io.culver.node.admin.login.AddAppPassword;
import io.culver.node.admin.login.ListAppPasswords;
import io.culver.node.admin.login.RevokeAppPassword;
import io.culver.node.frame.api.TextForms;
import java.util.List;
import java.util.Map;

/** A password for each device. */
final class AppPasswordsPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/app-passwords", AppPasswordsPage::show),
                    Route.post("/app-passwords/add", AppPasswordsPage::add, AppPasswordsPage::show),
                    Route.post(
                            "/app-passwords/revoke",
                            Confirmation.before("revoke", "revoked", AppPasswordsPage::revoke),
                            AppPasswordsPage::show));

    private AppPasswordsPage() {}

    private static Response show(Visit visit) {
        return visit.show(
                "app-passwords",
                Map.of("passwords", visit.run(new ListAppPasswords(visit.account())).passwords()));
    }

    private static Response add(Visit visit) {
        Form form = visit.form();
        var terms =
                new AppPassword.Terms(
                        form.requiredTyped("name", it -> it),
                        form.date("expires").map(it -> it.atStartOfDay(form.zone()).toInstant()),
                        List.of(),
                        form.required("access", AppPassword.Access.class));
        Secret password =
                visit.run(AddAppPassword.of(visit.account(), terms, form.proof())).password();
        return visit.show(
                "app-password-added",
                Map.of("name", terms.name(), "password", TextForms.format(password)));
    }

    private static Response revoke(Visit visit) {
        visit.run(
                new RevokeAppPassword(
                        visit.account(), visit.form().required("revoked", String.class)));
        return visit.done("/app-passwords", "revoked");
    }
}
