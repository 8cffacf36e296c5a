package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.node.past.FindMessages;
import io.culver.node.past.ShowStory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** What happened to one message. */
final class StoryPage {
    /** With its angle brackets, which tell it from a sender's address. */
    private static final Pattern MESSAGE_ID = Pattern.compile("<[^<>\\s]+>");

    static final List<Route> ROUTES =
            List.of(Route.get("/story", StoryPage::search).orElse(visit -> show(visit, Map.of())));

    private StoryPage() {}

    private static Response search(Visit visit) {
        LoginName account = visit.account();
        Optional<EmailId> message = visit.form().optional("message", EmailId.class);
        Optional<String> text = visit.form().text("q");
        if (message.isPresent()) {
            return show(
                    visit,
                    Map.of(
                            "stories",
                            visit.run(new ShowStory(account, message, Optional.empty()))
                                    .messages()));
        }
        if (text.isEmpty()) {
            return show(visit, Map.of());
        }
        if (MESSAGE_ID.matcher(text.get()).matches() || !HistoryPage.showsSubjects(visit)) {
            return show(
                    visit,
                    Map.of(
                            "stories",
                            visit.run(new ShowStory(account, Optional.empty(), text)).messages()));
        }
        return show(visit, Map.of("found", visit.run(new FindMessages(account, text.get()))));
    }

    private static Response show(Visit visit, Map<String, ?> results) {
        Map<String, Object> values = new HashMap<>(results);
        values.put("isShown", HistoryPage.showsSubjects(visit));
        return visit.show("story", values);
    }
}
