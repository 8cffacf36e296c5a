package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All routes of the console. */
public final class Pages {
    public static final List<Route> ALL =
            Stream.of(
                            LoginPage.ROUTES,
                            PreferencesPage.ROUTES,
                            AccountPage.ROUTES,
                            TimelinePage.ROUTES,
                            PastPage.ROUTES,
                            HistoryPage.ROUTES,
                            SafetyPage.ROUTES,
                            LockOutPage.ROUTES,
                            NewPasswordPage.ROUTES,
                            SingleSignOnPage.ROUTES,
                            AttentionPage.ROUTES,
                            ManagePage.ROUTES,
                            GroupsPage.ROUTES,
                            HoldsPage.ROUTES,
                            ReceiversPage.ROUTES,
                            AppPasswordsPage.ROUTES,
                            SecurityPage.ROUTES,
                            AbsencePage.ROUTES,
                            FiltersPage.ROUTES,
                            SharingPage.ROUTES,
                            PeoplePage.ROUTES,
                            AccountsPage.ROUTES,
                            DomainsPage.ROUTES,
                            TasksPage.ROUTES,
                            ClusterPage.ROUTES,
                            AdministratorsPage.ROUTES)
                    .flatMap(List::stream)
                    .toList();

    private Pages() {}

    public static Optional<Route> find(String method, String path) {
        return ALL.stream()
                .filter(it -> it.method().equals(method) && it.path().equals(path))
                .findFirst();
    }
}
