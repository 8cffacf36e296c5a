package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.account.Switch;
import io.culver.node.admin.login.BeginSecondFactor;
import io.culver.node.admin.login.ConfirmSecondFactor;
import io.culver.node.admin.login.DemandPassword;
import io.culver.node.admin.login.DemandSignOn;
import io.culver.node.admin.login.RemoveSecondFactor;
import io.culver.node.admin.login.Seed;
import io.culver.node.admin.login.ShowDemands;
import io.culver.node.admin.login.ShowSecondFactor;
import io.culver.node.frame.api.TextForms;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The password and the second factor. */
final class SecurityPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/security", SecurityPage::show),
                    Route.post("/security/password", SecurityPage::setPassword, SecurityPage::show),
                    Route.post("/security/demand", SecurityPage::demand, SecurityPage::show),
                    Route.post("/security/begin", SecurityPage::begin, SecurityPage::show),
                    Route.post(
                            "/security/confirm",
                            SecurityPage::confirm,
                            SecurityPage::showSeedAgain),
                    Route.post(
                            "/security/remove",
                            Confirmation.before("factor", "account", SecurityPage::remove),
                            SecurityPage::show));

    private SecurityPage() {}

    private static Response show(Visit visit) {
        LoginName account = visit.account();
        return visit.show(
                "security",
                Map.of(
                        "hasPassword",
                        visit.run(new ShowAccount(account)).hasPassword(),
                        "demands",
                        demands(visit),
                        "factor",
                        visit.run(new ShowSecondFactor(account))));
    }

    private static Response setPassword(Visit visit) {
        return PasswordForm.submit(visit, "/security");
    }

    static ShowDemands.Shown demands(Visit visit) {
        return visit.run(new ShowDemands(visit.account()));
    }

    private static Response demand(Visit visit) {
        Switch state = visit.form().required("state", Switch.class);
        var _ =
                visit.form().has("sign-on")
                        ? visit.run(new DemandSignOn(visit.account(), state))
                        : visit.run(new DemandPassword(visit.account(), state));
        return visit.done(visit.form().has("overview") ? "/account" : "/security", "saved");
    }

    private static Response begin(Visit visit) {
        BeginSecondFactor.Begun begun = visit.run(new BeginSecondFactor(visit.account()));
        return showSeed(visit, begun.seed(), TextForms.format(begun.uri()));
    }

    private static Response showSeedAgain(Visit visit) {
        return showSeed(
                visit, visit.form().required("seed", Seed.class), visit.form().entered("uri"));
    }

    private static Response showSeed(Visit visit, Seed seed, String uri) {
        return visit.show(
                "second-factor",
                Map.of("seed", seed.value(), "uri", uri, "picture", QrPicture.of(uri)));
    }

    private static Response confirm(Visit visit) {
        Form form = visit.form();
        visit.run(
                new ConfirmSecondFactor(
                        visit.account(),
                        form.required("seed", Seed.class),
                        code(form, "code").orElseThrow(() -> Form.missing("code")),
                        form.secret("password")));
        return changed(visit, "factor-on");
    }

    private static Response remove(Visit visit) {
        Form form = visit.form();
        Optional<Secret> proof =
                Optional.of(form.entered("password") + code(form, "last-code").orElse(""))
                        .filter(it -> !it.isEmpty())
                        .map(Secret::of);
        visit.run(new RemoveSecondFactor(visit.account(), proof));
        return changed(visit, "factor-off");
    }

    /** Apps show the digits in two groups. */
    private static Optional<String> code(Form form, String field) {
        return form.text(field).map(it -> it.replace(" ", ""));
    }

    /** A change of one's own credentials can end this login, too. */
    private static Response changed(Visit visit, String notice) {
        return visit.isLoggedIn()
                ? visit.done("/security", notice)
                : LoginPage.loggedOut(visit, notice);
    }
}
