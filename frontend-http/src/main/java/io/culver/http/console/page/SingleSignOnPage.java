package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.text.Words;
import io.culver.http.web.Response;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.SignOnRefusal;
import io.culver.node.frame.access.BeginSingleSignOn;
import io.culver.node.frame.access.EndSingleSignOn;
import io.culver.node.frame.access.UseLoginLink;
import io.culver.node.frame.api.TextForms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Logins that begin elsewhere: at an OpenID provider, or with a panel's link. */
final class SingleSignOnPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/login/sso", visit -> explained(() -> begin(visit)))
                            .orElse(LoginPage::show)
                            .open(),
                    Route.get("/login/sso/back", visit -> explained(() -> end(visit)))
                            .orElse(LoginPage::show)
                            .open(),
                    // Programs that preview links must not use one up, so it needs a button.
                    Route.get("/login/link", visit -> visit.show("login-link", Map.of())).open(),
                    Route.post("/login/link", SingleSignOnPage::useLink, LoginPage::show).open());

    private SingleSignOnPage() {}

    /**
     * Names the cause of a refusal. Those about an account arise only after the provider has
     * vouched for its user, so strangers learn nothing.
     */
    private static Response explained(Supplier<Response> step) {
        try {
            return step.get();
        } catch (MailException refusal) {
            SignOnRefusal cause = SignOnRefusal.of(refusal).orElseThrow(() -> refusal);
            int status = cause.error() == MailError.UNAVAILABLE ? 503 : 403;
            throw Failure.of(status, Words.key("error.sso", cause)).refusal();
        }
    }

    private static Response begin(Visit visit) {
        return begin(
                visit,
                new BeginSingleSignOn(visit.form().has("anew"), Optional.empty()),
                LoginPage.next(visit.form().text("next")),
                BegunSignOns.in(visit.request()));
    }

    private static Response begin(
            Visit visit, BeginSingleSignOn login, String next, BegunSignOns others) {
        BeginSingleSignOn.Begun begun = visit.runWithoutToken(login);
        var kept =
                new BegunSignOns.Begun(
                        TextForms.format(begun.verifier()),
                        login.anew(),
                        next,
                        login.maxAge().isPresent());
        return others.plus(kept).keep(visit.request(), Response.seeOther(begun.address()));
    }

    /**
     * Answers with a page: after a redirect from another site, browsers would not send the login's
     * cookie.
     */
    private static Response end(Visit visit) {
        Form form = visit.form();
        BegunSignOns tabs = BegunSignOns.in(visit.request());
        if (tabs.all().isEmpty()) {
            throw logged(visit, SignOnRefusal.NOT_BEGUN.because("it has no cookie of a login"));
        }
        if (form.has("error") || !form.has("code")) {
            throw logged(visit, providersError(form));
        }
        String state = form.entered("state");
        BegunSignOns.Begun begun =
                tabs.withState(state)
                        .orElseThrow(() -> logged(visit, SignOnRefusal.NOT_BEGUN.refusal()));
        var login =
                new EndSingleSignOn(
                        form.required("code", Secret.class),
                        state,
                        Secret.of(begun.verifier()),
                        begun.isAnew());
        try {
            Response page = visit.show("logged-in", Map.of("next", begun.next()));
            return tabs.minus(begun).keep(visit.request(), LoginPage.begin(visit, login, page));
        } catch (MailException refusal) {
            // Only now is it known whose login this is, and that the account had a lock-out.
            Optional<Integer> maxAge = EndSingleSignOn.maxAgeAfter(refusal);
            if (maxAge.isEmpty() || begun.isRepeated() || begun.isAnew()) {
                throw refusal;
            }
            return begin(
                    visit, new BeginSingleSignOn(false, maxAge), begun.next(), tabs.minus(begun));
        }
    }

    /** Anybody can write these fields into a link, so pages never show them. RFC 6749 §4.1.2.1 */
    private static MailException providersError(Form form) {
        String error = form.text("error").orElse("no code");
        SignOnRefusal cause =
                switch (error) {
                    case "access_denied" -> SignOnRefusal.DENIED;
                    case "temporarily_unavailable" -> SignOnRefusal.UNREACHABLE;
                    case "login_required" -> SignOnRefusal.NOT_FRESH;
                    case "unmet_authentication_requirements" -> SignOnRefusal.WEAK;
                    case "unauthorized_client", "invalid_client" -> SignOnRefusal.CLIENT_REJECTED;
                    default -> SignOnRefusal.PROVIDER_ERROR;
                };
        return cause.because(error + " " + form.entered("error_description"));
    }

    private static MailException logged(Visit visit, MailException refusal) {
        EndSingleSignOn.log(Optional.of(visit.request().client()), refusal);
        return refusal;
    }

    private static Response useLink(Visit visit) {
        return LoginPage.begin(
                visit,
                new UseLoginLink(visit.form().required("key", Secret.class)),
                Response.seeOther("/"));
    }
}
