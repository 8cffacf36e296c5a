package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import java.util.Map;
import java.util.Optional;

/** Asks before a change that cannot be taken back. */
final class Confirmation {
    private Confirmation() {}

    /**
     * The question has the text {@code confirm.NAME}. Its page sends the same form again, which
     * must have no password.
     *
     * @param about the field whose values the question names
     */
    static Route.Page before(String name, String about, Route.Page change) {
        return visit -> {
            if (visit.form().has("confirmed")) {
                return change.answer(visit);
            }
            return ask(
                    visit,
                    visit.words().say("confirm." + name, visit.form().all(about, String.class)));
        };
    }

    /** The page with the question. */
    static Response ask(Visit visit, Content question) {
        return visit.show("confirm", Map.of("question", question, "back", back(visit)));
    }

    private static String back(Visit visit) {
        Optional<String> before =
                visit.request().header("referer").map(it -> it.replaceFirst("^https?://[^/]*", ""));
        return LoginPage.next(
                before.filter(it -> Pages.find("GET", it.replaceFirst("\\?.*", "")).isPresent()));
    }
}
