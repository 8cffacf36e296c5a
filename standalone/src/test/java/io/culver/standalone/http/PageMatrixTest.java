package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.page.Pages;
import io.culver.model.LoginName;
import io.culver.node.feature.hold.AddHold;
import io.culver.standalone.StoreKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every page and form of the console, by a user, by support, and by an administrator and an officer
 * of one domain.
 */
@Tag("slow")
class PageMatrixTest {
    private static final String MATTER = "zebra-order";

    @Test
    void showsAndChangesNothingOfTheOtherDomain(@TempDir Path data) throws IOException {
        try (var domains = new TwoDomains(data, StoreKeys.MEMORY)) {
            domains.api.run(AddHold.of(MATTER, new LoginName(TwoDomains.ALIAS_IN_OWN)));
            List<String> before = domains.otherState();
            List<Browser> people =
                    new ArrayList<>(List.of(Browser.of(domains.api, TwoDomains.BOB)));
            for (boolean isSupport : List.of(true, false)) {
                people.add(new Browser(domains.api));
                people.getLast()
                        .post(
                                "/login/token",
                                "token",
                                domains.api.administrator(
                                        "staff-" + isSupport, isSupport, false, TwoDomains.OWN));
            }
            people.forEach(PageMatrixTest::assertKnowsNoHolds);
            people.add(new Browser(domains.api));
            people.getLast()
                    .post("/login/token", "token", domains.api.officer("counsel", TwoDomains.OWN));
            Browser.assertSays(
                    people.getLast().get("/holds"), "Legal holds", "There are no matters");
            for (Browser person : people) {
                Pages.ALL.stream()
                        .filter(it -> !it.isOpen())
                        .forEach(it -> visit(person, it, domains));
                assertTrue(person.isLoggedIn());
            }
            assertEquals(before, domains.otherState());
        }
    }

    private static void assertKnowsNoHolds(Browser person) {
        ServedApi.Answer missing = person.get("/nowhere");
        assertFalse(missing.body().contains("/holds"));
        for (Route route : Pages.ALL) {
            if (route.path().startsWith("/holds")) {
                String path = Link.to(route.path(), "matter", MATTER);
                assertEquals(
                        missing,
                        route.method().equals("GET") ? person.get(path) : person.post(path));
            }
        }
    }

    private static void visit(Browser person, Route route, TwoDomains domains) {
        String path = route.path();
        boolean isRead = route.method().equals("GET");
        if (isRead) {
            assertClean(path, person.get(path), "");
            assertClean(path, person.get(path, "q", "zed"), "");
            assertClean(
                    path,
                    person.get(
                            path,
                            "account",
                            TwoDomains.ADA,
                            "domain",
                            TwoDomains.OWN,
                            "group",
                            "staff@" + TwoDomains.OWN,
                            "name",
                            "hook",
                            "row",
                            domains.row,
                            "task",
                            domains.ownTask,
                            "message",
                            "M1"),
                    "");
        }
        String other = aimedAtTheOtherDomain(path, domains);
        assertClean(
                other,
                isRead ? person.get(other) : person.post(other),
                "zebra-order|zebra-hook|zebra\\.example");
    }

    private static String aimedAtTheOtherDomain(String path, TwoDomains domains) {
        String other = path;
        for (String field :
                List.of(
                        "account",
                        "ticked",
                        "names",
                        "user",
                        "removed",
                        "administrator",
                        "alias",
                        "address")) {
            other = Link.to(other, field, TwoDomains.ALIAS_IN_OWN);
        }
        String name =
                path.startsWith("/receivers")
                        ? "zebra-hook"
                        : path.startsWith("/groups")
                                ? "herd@" + TwoDomains.OTHER
                                : TwoDomains.DELETED;
        return Link.to(
                other,
                "domain",
                TwoDomains.OTHER,
                "group",
                "herd@" + TwoDomains.OTHER,
                "name",
                name,
                "row",
                domains.row,
                "task",
                domains.otherTask,
                "matter",
                MATTER,
                "request",
                1,
                "confirmed",
                "yes",
                "what",
                "disable",
                "newName",
                "taken@" + TwoDomains.OWN,
                "storage",
                "1M",
                "mailbox",
                "INBOX",
                "kind-arrived",
                "on");
    }

    /**
     * @param entered what the page may repeat
     */
    private static void assertClean(String path, ServedApi.Answer page, String entered) {
        String shown = page.body().replaceAll(entered, "").toLowerCase(Locale.ROOT);
        assertTrue(
                page.status() < 500
                        && page.status() != 429
                        && !shown.contains(TwoDomains.MARK)
                        && !shown.contains(TwoDomains.SUBJECT),
                () -> path + ": " + Browser.text(page.body()));
    }
}
