package io.culver.http.console.page;

import io.culver.http.console.frame.Cookie;
import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.domain.Brands;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.access.LogOut;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Logging in and out. */
public final class LoginPage {
    /** A path of this server with a query, as {@link Link} writes it. */
    private static final Pattern OWN_PAGE =
            Pattern.compile("/[a-z][a-z/-]*(\\?[\\w.*%+&=-]{0,2000})?");

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/", LoginPage::home),
                    Route.get("/login/logo", LoginPage::logo).open(),
                    Route.get("/login", LoginPage::show).open(),
                    Route.get("/login/forgotten", visit -> visit.show("forgotten", Map.of()))
                            .open(),
                    Route.post("/login", LoginPage::logIn, LoginPage::show).open(),
                    Route.post("/login/token", LoginPage::logInByToken, LoginPage::show).open(),
                    Route.post("/logout", LoginPage::logOut, LoginPage::show).open());

    private LoginPage() {}

    /** Leads to the login, and from there back to a page that only reads. */
    public static Response required(Visit visit) {
        Request request = visit.request();
        if (!request.method().equals("GET")) {
            return Response.seeOther(Link.to("/login", "ended", "change"));
        }
        boolean hasEnded =
                Cookie.LOGIN.in(request).isPresent()
                        || request.header("sec-fetch-site").equals(Optional.of("same-origin"));
        String wanted = Link.withQueryOf(request, request.path());
        return Response.seeOther(
                Link.to(
                        "/login",
                        "ended",
                        Optional.of("page").filter(_ -> hasEnded && !request.path().equals("/")),
                        "next",
                        Optional.of(wanted).filter(OWN_PAGE.asMatchPredicate())));
    }

    private static Response home(Visit visit) {
        return Response.seeOther(
                visit.has(Right.ACCOUNTS)
                        ? "/attention"
                        : visit.has(Right.LOOKUP) ? "/people" : "/timeline");
    }

    static Response show(Visit visit) {
        return visit.show("login", Map.of());
    }

    private static Response logo(Visit visit) {
        Brands.Logo logo =
                visit.look(true)
                        .logo()
                        .orElseThrow(() -> Failure.of(404, "error.no-page").refusal());
        return Response.of(200, logo.type(), Base64.getDecoder().decode(logo.base64()))
                .with("Cache-Control", "private, max-age=86400");
    }

    private static Response logIn(Visit visit) {
        Form form = visit.form();
        Response loggedIn =
                begin(
                        visit,
                        new LogIn(
                                Optional.of(form.requiredTyped("name", LoginName::new)),
                                form.required("password", Secret.class),
                                form.typed("code", Secret::of)));
        return Cookie.CODE.set(form.has("code") ? "yes" : "", visit.request(), loggedIn);
    }

    private static Response logInByToken(Visit visit) {
        Secret token = visit.form().required("token", Secret.class);
        return begin(visit, new LogIn(Optional.empty(), token, Optional.empty()));
    }

    private static Response begin(Visit visit, LogIn login) {
        return begin(visit, login, Response.seeOther(next(visit.form().text("next"))));
    }

    static Response begin(Visit visit, Operation<?, LogIn.LoggedIn> login, Response then) {
        String token = TextForms.format(visit.runWithoutToken(login).token());
        endLogin(visit);
        return Cookie.LOGIN.set(token, visit.request(), then);
    }

    static String next(Optional<String> wanted) {
        return wanted.filter(OWN_PAGE.asMatchPredicate()).orElse("/");
    }

    private static Response logOut(Visit visit) {
        endLogin(visit);
        return loggedOut(visit, "logged-out");
    }

    /** Leads to the login, which shows the text {@code done.NOTICE}. */
    static Response loggedOut(Visit visit, String notice) {
        return Cookie.LOGIN.set(
                "", visit.request(), Response.seeOther(Link.to("/login", "done", notice)));
    }

    private static void endLogin(Visit visit) {
        if (visit.caller().isPresent()) {
            String token = Cookie.LOGIN.in(visit.request()).orElseThrow();
            visit.runWithoutToken(new LogOut(Secret.of(token)));
        }
    }
}
