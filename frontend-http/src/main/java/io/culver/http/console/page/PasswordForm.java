package io.culver.http.console.page;

import io.culver.http.console.frame.Cookie;
import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.admin.account.ChangeOwnPassword;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.api.TextForms;

/** The form of the template {@code password}, which several pages have. */
final class PasswordForm {
    private static final String NOTICE = "password-changed";

    private PasswordForm() {}

    /** Changes the password, and leads to the next page. The user stays logged in. */
    static Response submit(Visit visit, String next) {
        Form form = visit.form();
        Secret password = form.required("new", Secret.class);
        if (!form.entered("new").equals(form.entered("repeated"))) {
            throw Failure.in("repeated", "security.not-repeated").refusal();
        }
        if (form.entered("new").equals(form.entered("present"))) {
            throw Failure.in("new", "security.not-new").refusal();
        }
        try {
            if (visit.isOwn()) {
                return changeOwn(visit, password, next);
            }
            visit.run(SetPassword.of(visit.account(), password));
            return visit.done(next, NOTICE);
        } catch (MailException e) {
            if (e.has(Cause.FORMER_PASSWORD)) {
                throw Failure.in("new", "security.former").refusal();
            }
            throw visit.explain(e.error(), String.valueOf(e.getMessage()), "/security/password")
                    .refusal();
        }
    }

    private static Response changeOwn(Visit visit, Secret password, String next) {
        Form form = visit.form();
        var plain =
                SetPassword.own(
                        visit.account(),
                        password,
                        form.required("present", Secret.class),
                        form.typed("code", Secret::of));
        Secret token = Secret.of(Cookie.LOGIN.in(visit.request()).orElseThrow());
        LogIn.LoggedIn kept =
                visit.run(
                        new ChangeOwnPassword(
                                visit.account(), password, plain.presentPassword(), token));
        return Cookie.LOGIN.set(
                TextForms.format(kept.token()), visit.request(), visit.done(next, NOTICE));
    }
}
