package io.culver.http.console.page;

import io.culver.http.console.frame.Cookie;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Preferences;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.text.Language;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/** Language, colours and time zone. */
final class PreferencesPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/preferences", PreferencesPage::show).open(),
                    Route.post("/preferences", PreferencesPage::save, PreferencesPage::show)
                            .open());

    private PreferencesPage() {}

    private static Response show(Visit visit) {
        return visit.show("preferences", Map.of());
    }

    private static Response save(Visit visit) {
        Form form = visit.form();
        Request request = visit.request();
        var chosen = Preferences.of(form.text("language"), form.text("theme"), form.text("zone"));
        Response next = visit.done("/preferences", "saved");
        next = Cookie.LANGUAGE.set(chosen.language().map(Language::tag).orElse(""), request, next);
        next = Cookie.THEME.set(chosen.theme().orElse(""), request, next);
        return Cookie.ZONE.set(chosen.zone().map(ZoneId::getId).orElse(""), request, next);
    }
}
