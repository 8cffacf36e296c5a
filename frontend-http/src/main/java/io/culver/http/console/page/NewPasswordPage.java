package io.culver.http.console.page;

import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The only page for a user of whom a new password is demanded. The mailbox node enforces that. */
public final class NewPasswordPage {
    private static final String PATH = "/new-password";

    static final List<Route> ROUTES =
            List.of(
                    Route.get(PATH, NewPasswordPage::show),
                    Route.post(PATH, NewPasswordPage::change, NewPasswordPage::show));

    private NewPasswordPage() {}

    public static boolean comesBefore(Route route) {
        return !route.isOpen() && !route.path().equals(PATH);
    }

    /** Leads here, and afterwards back to a page that only reads. */
    public static Response required(Visit visit) {
        Request request = visit.request();
        Optional<String> wanted =
                Optional.of(Link.withQueryOf(request, request.path()))
                        .filter(_ -> request.method().equals("GET"));
        return Response.seeOther(Link.to(PATH, "next", LoginPage.next(wanted)));
    }

    private static Response show(Visit visit) {
        return visit.owesPassword() ? visit.show("new-password", Map.of()) : Response.seeOther("/");
    }

    private static Response change(Visit visit) {
        String next = LoginPage.next(visit.form().text("next"));
        return PasswordForm.submit(visit, next.equals("/") ? "/security" : next);
    }
}
