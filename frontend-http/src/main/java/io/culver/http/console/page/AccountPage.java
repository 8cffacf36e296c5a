package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.setup.AppleProfile;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.MailServers;
import io.culver.model.PublicServer;
import io.culver.model.Secret;
import io.culver.node.admin.account.ChangeQuota;
import io.culver.node.admin.account.DisableAccount;
import io.culver.node.admin.account.EnableAccount;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.domain.ShowServers;
import io.culver.node.admin.login.ListLogins;
import io.culver.node.admin.login.ShowSecondFactor;
import io.culver.node.feature.past.ShowHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An account on one page: its state, and for administrators its settings. */
final class AccountPage {
    private static final int LATEST_CHANGES = 5;

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/account", AccountPage::show),
                    Route.get("/account/profile", AccountPage::profile),
                    Route.post("/account/quota", AccountPage::setQuota, AccountPage::show),
                    Route.post("/account/password", AccountPage::setPassword, AccountPage::show),
                    Route.post("/account/disable", AccountPage::disable, AccountPage::show),
                    Route.post("/account/enable", AccountPage::enable, AccountPage::show));

    private AccountPage() {}

    static Response show(Visit visit) {
        LoginName name = visit.account();
        ShowAccount.Shown account = visit.run(new ShowAccount(name));
        boolean isReadable = account.storage().isPresent();
        boolean hasKey = account.mail() != ShowAccount.MailState.KEY_MISSING;
        return visit.show(
                "account",
                Map.of(
                        "account",
                        account,
                        "servers",
                        visit.run(new ShowServers(name.value())).servers(),
                        "factor",
                        hasKey
                                ? Optional.of(visit.run(new ShowSecondFactor(name)))
                                : Optional.empty(),
                        "demands",
                        hasKey ? Optional.of(SecurityPage.demands(visit)) : Optional.empty(),
                        "alarms",
                        hasKey ? visit.run(new ListLogins(name)).alarms() : List.of(),
                        "sessions",
                        SafetyPage.sessions(visit),
                        "changes",
                        isReadable && visit.may(ShowHistory.class)
                                ? HistoryPage.changes(visit, Optional.empty(), LATEST_CHANGES)
                                        .entries()
                                : List.of()));
    }

    private static Response profile(Visit visit) {
        String name = visit.account().value();
        ShowServers.Shown shown = visit.run(new ShowServers(name));
        MailServers servers =
                shown.servers().orElseThrow(() -> Failure.of(404, "error.no-page").refusal());
        String address =
                name.replaceFirst("@[^@]*$", "")
                        + "@"
                        + PublicServer.inDns(shown.domain().orElseThrow());
        return Response.of(200, AppleProfile.TYPE, AppleProfile.of(address, servers))
                .asFile("mail.mobileconfig");
    }

    private static Response setQuota(Visit visit) {
        Optional<QuotaAmount> storage = Amounts.changedSize(visit.form(), "storage", "default");
        if (storage.isEmpty()) {
            return visit.done("/account", "unchanged");
        }
        visit.run(new ChangeQuota(visit.account(), storage, Optional.empty(), Optional.empty()));
        return visit.done("/account", "saved");
    }

    private static Response setPassword(Visit visit) {
        Secret password = visit.form().required("new", Secret.class);
        if (!visit.form().entered("new").equals(visit.form().entered("repeated"))) {
            throw Failure.in("repeated", "security.not-repeated").refusal();
        }
        visit.run(SetPassword.of(visit.account(), password));
        return visit.done("/account", "password-changed");
    }

    private static Response disable(Visit visit) {
        visit.run(new DisableAccount(visit.account()));
        return visit.done("/account", "disabled");
    }

    private static Response enable(Visit visit) {
        visit.run(new EnableAccount(visit.account()));
        return visit.done("/account", "enabled");
    }
}
