package io.culver.http.console.page;

import io.culver.http.console.frame.Cookie;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.login.LockOutOthers;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.TextForms;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * "Somebody else was in my account": a new password, what to revoke, and the end of all sessions.
 */
final class LockOutPage {
    private static final String ACCESS = "/safety/lock-out/access";

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/safety/lock-out", LockOutPage::showPassword),
                    Route.post(
                            "/safety/lock-out/password",
                            visit -> PasswordForm.submit(visit, ACCESS),
                            LockOutPage::showPassword),
                    Route.get(ACCESS, LockOutPage::showAccess),
                    Route.post("/safety/lock-out", LockOutPage::finish, LockOutPage::showAccess));

    private LockOutPage() {}

    private static boolean hasPassword(Visit visit) {
        return visit.run(new ShowAccount(visit.account())).hasPassword();
    }

    private static Response showPassword(Visit visit) {
        return visit.show("lock-out-password", Map.of("hasPassword", hasPassword(visit)));
    }

    private static Response showAccess(Visit visit) {
        return visit.show(
                "lock-out-access",
                Map.of(
                        "keepsPassword",
                        visit.notice().isEmpty() && hasPassword(visit),
                        "found",
                        Revocable.in(visit),
                        "demands",
                        SecurityPage.demands(visit)));
    }

    /** Ends on the page Safety, which also shows what an intruder has added in the meantime. */
    private static Response finish(Visit visit) {
        boolean isAllRevoked = revoke(visit, Set.copyOf(visit.form().all("ticked", String.class)));
        Secret token = Secret.of(Cookie.LOGIN.in(visit.request()).orElseThrow());
        LockOutOthers.Ended ended = visit.run(new LockOutOthers(visit.account(), token));
        String next = Link.to("/safety", "locked", isAllRevoked ? "wholly" : "partly");
        return Cookie.LOGIN.set(
                TextForms.format(ended.token()),
                visit.request(),
                visit.done(
                        next, ended.silentFrontEnds() > 0 ? "some-sessions-ended" : "locked-out"));
    }

    /** Returns whether all of them are gone. No refusal keeps the sessions from being ended. */
    private static boolean revoke(Visit visit, Set<String> ticked) {
        if (ticked.isEmpty()) {
            return true;
        }
        try {
            Revocable.Found found = Revocable.in(visit);
            List<Revocable> chosen =
                    found.all().stream().filter(it -> ticked.contains(it.id())).toList();
            // What a complete list lacks was revoked in another tab.
            boolean isAllRevoked = found.isComplete() || chosen.size() == ticked.size();
            for (Revocable it : chosen) {
                isAllRevoked &= succeeds(visit, it.revocation());
            }
            return isAllRevoked;
        } catch (MailException _) {
            return false;
        }
    }

    private static boolean succeeds(Visit visit, Operation<?, ?> revocation) {
        try {
            visit.run(revocation);
            return true;
        } catch (MailException _) {
            return false;
        }
    }
}
