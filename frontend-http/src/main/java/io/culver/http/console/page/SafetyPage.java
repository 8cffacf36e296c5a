package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.login.EndSessions;
import io.culver.node.admin.login.ListAppPasswords;
import io.culver.node.admin.login.ListLogins;
import io.culver.node.admin.login.ListSessions;
import io.culver.node.admin.login.RenewRecoveryCodes;
import io.culver.node.admin.login.RevokeAppPassword;
import io.culver.node.admin.login.ShowSecondFactor;
import io.culver.node.admin.mailbox.ListShares;
import io.culver.node.admin.safety.AccessSetting;
import io.culver.node.admin.sieve.DeactivateScript;
import io.culver.node.admin.sieve.ListRules;
import io.culver.node.admin.sieve.RemoveRule;
import io.culver.node.feature.past.GiveConsent;
import io.culver.node.feature.past.ListActivity;
import io.culver.node.feature.past.ShowConsent;
import io.culver.node.feature.past.WithdrawConsent;
import io.culver.node.frame.api.AccountOrSession;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.audit.ShowAccessTrail;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What has access to an account, and what was done to its ways in. */
final class SafetyPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/safety", SafetyPage::show),
                    Route.post("/safety/end", SafetyPage::end, SafetyPage::show),
                    Route.post("/safety/recovery-codes", SafetyPage::renewCodes, SafetyPage::show),
                    change(
                            "revoke",
                            visit ->
                                    new RevokeAppPassword(
                                            visit.account(),
                                            visit.form().required("revoked", String.class)),
                            page -> Confirmation.before("revoke", "revoked", page)),
                    change(
                            "stop-forward",
                            visit ->
                                    new RemoveRule(
                                            visit.account(),
                                            visit.form().required("rule", String.class))),
                    change("stop-script", visit -> new DeactivateScript(visit.account())),
                    Route.post("/safety/remove", SafetyPage::remove, SafetyPage::show),
                    change("allow", visit -> new GiveConsent(visit.account())),
                    change("withdraw", visit -> new WithdrawConsent(visit.account())));

    private SafetyPage() {}

    private static Route change(String name, Function<Visit, Operation<?, ?>> operation) {
        return change(name, operation, UnaryOperator.identity());
    }

    private static Route change(
            String name,
            Function<Visit, Operation<?, ?>> operation,
            UnaryOperator<Route.Page> guard) {
        return Route.post(
                "/safety/" + name,
                guard.apply(visit -> {
                    visit.run(operation.apply(visit));
                    return visit.done("/safety", "saved");
                }),
                SafetyPage::show);
    }

    private static Response show(Visit visit) {
        LoginName account = visit.account();
        Map<String, Object> values = new HashMap<>();
        ListLogins.History logins = visit.run(new ListLogins(account));
        values.put("logins", logins);
        if (visit.form().has("locked") && visit.look().singleSignOn()) {
            values.put("demands", SecurityPage.demands(visit));
        }
        values.put("sessions", sessions(visit));
        values.put("factor", visit.run(new ShowSecondFactor(account)));
        values.put("passwords", visit.run(new ListAppPasswords(account)).passwords());
        values.put(
                "trail",
                visit.run(
                        new ShowAccessTrail(
                                account, visit.form().text("after"), Optional.empty())));
        boolean isReadable = visit.run(new ShowAccount(account)).storage().isPresent();
        if (isReadable && visit.may(ListShares.class)) {
            ListShares.Listed shares = Revocable.shares(visit);
            values.put(
                    "settings",
                    Stream.of(AccessSetting.values())
                            .flatMap(it -> rows(it, visit, shares))
                            .toList());
            values.put("consent", visit.run(new ShowConsent(account)));
        }
        if (isReadable && visit.may(ListRules.class)) {
            values.put("filters", visit.run(new ListRules(account)));
        }
        values.put(
                "devices",
                Devices.join(
                        logins.devices(),
                        isReadable && visit.may(ListActivity.class)
                                ? visit.run(new ListActivity(account, Optional.empty())).devices()
                                : List.of()));
        return visit.show("safety", values);
    }

    static ListSessions.Listed sessions(Visit visit) {
        return visit.run(
                new ListSessions(Optional.of(visit.account()), Optional.empty(), Optional.empty()));
    }

    private static Response end(Visit visit) {
        var end =
                new EndSessions(
                        new AccountOrSession(visit.account().value()),
                        visit.form().text("session"));
        return visit.done(
                "/safety",
                visit.run(end).silentFrontEnds() > 0 ? "some-sessions-ended" : "sessions-ended");
    }

    private static Response renewCodes(Visit visit) {
        return visit.show(
                "secrets",
                Map.of(
                        "title",
                        "safety.codes",
                        "back",
                        visit.link("/safety"),
                        "secrets",
                        visit.run(new RenewRecoveryCodes(visit.account(), visit.form().proof()))
                                .codes()));
    }

    /**
     * The page has rows of its own for app passwords, for filters that forward or discard, and for
     * the consent. The second factor, administrators and webhooks have pages of their own.
     */
    private static Stream<Revocable> rows(
            AccessSetting kind, Visit visit, ListShares.Listed shares) {
        return switch (kind) {
            case APP_PASSWORD, SUPPORT_CONSENT, SECOND_FACTOR, DELEGATION -> Stream.empty();
            case FILTER ->
                    visit.may(ListRules.class) ? Revocable.absence(visit).stream() : Stream.empty();
            case IDENTITY, SENDER, SHARE -> Revocable.of(kind, visit, shares);
        };
    }

    private static Response remove(Visit visit) {
        String id = visit.form().required("setting", String.class);
        for (Revocable it : Revocable.in(visit).all()) {
            if (it.id().equals(id)) {
                visit.run(it.revocation());
            }
        }
        return visit.done("/safety", "saved");
    }
}
