package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.node.account.ShowAccount;
import io.culver.node.api.AccountOrSession;
import io.culver.node.login.Device;
import io.culver.node.login.EndSessions;
import io.culver.node.login.ListLogins;
import io.culver.node.login.ListSessions;
import io.culver.node.past.ChangeAuthor;
import io.culver.node.past.ListActivity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The programs that use an account, their connections, and their logins. */
public final class DevicesPage {
    /** A program as the logins know it, as the changes do, or as both. */
    public record Entry(Optional<Device> logins, Optional<ListActivity.Device> changes) {}

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/devices", DevicesPage::show),
                    Route.post("/devices/end", DevicesPage::end, DevicesPage::show));

    private DevicesPage() {}

    private static Response show(Visit visit) {
        LoginName account = visit.account();
        ListLogins.History logins = visit.run(new ListLogins(account));
        boolean isReadable = visit.run(new ShowAccount(account)).storage().isPresent();
        List<ListActivity.Device> activity =
                isReadable
                        ? visit.run(new ListActivity(account, Optional.empty())).devices()
                        : List.of();
        return visit.show(
                "devices",
                Map.of(
                        "devices",
                        join(logins.devices(), activity),
                        "logins",
                        logins,
                        "sessions",
                        sessions(visit)));
    }

    /** Those with the latest changes first. */
    private static List<Entry> join(List<Device> logins, List<ListActivity.Device> activity) {
        List<Device> rest = new ArrayList<>(logins);
        List<Entry> entries = new ArrayList<>();
        for (ListActivity.Device changes : activity) {
            ChangeAuthor by = changes.by();
            if (by.kind() == ChangeAuthor.Kind.LOGIN) {
                Optional<Device> same =
                        find(rest, by, it -> by.program().orElse("").equals(it.program()))
                                .or(() -> find(rest, by, DevicesPage::hasNamedItselfLater));
                same.ifPresent(rest::remove);
                entries.add(new Entry(same, Optional.of(changes)));
            }
        }
        rest.forEach(it -> entries.add(new Entry(Optional.of(it), Optional.empty())));
        return entries;
    }

    private static Optional<Device> find(
            List<Device> logins, ChangeAuthor by, Predicate<Device> fits) {
        return logins.stream()
                .filter(it -> !by.guest() && by.credential().equals(Optional.of(it.credential())))
                .filter(fits)
                .findFirst();
    }

    /** Thunderbird sends its name only after the login. An app password is one device's own. */
    private static boolean hasNamedItselfLater(Device device) {
        return device.program().isEmpty() && device.appPassword().isPresent();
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
                "/devices",
                visit.run(end).silentFrontEnds() > 0 ? "some-sessions-ended" : "sessions-ended");
    }
}
