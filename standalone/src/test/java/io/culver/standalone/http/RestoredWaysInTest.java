package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.node.frame.access.MakeLoginLink;
import io.culver.node.frame.api.TextForms;
import io.culver.standalone.Commands;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A restore revives no login link and no push subscription that has ended since the backup. */
@Tag("slow")
@Isolated("changes the certificates that the process trusts")
class RestoredWaysInTest {
    @TempDir private Path data;

    private ServedApi serve() throws IOException {
        return JmapUser.serve(
                data,
                Map.of(
                        "culver.store",
                        "embedded",
                        "culver.console.address",
                        "https://mail.example",
                        "culver.http.private-targets",
                        "127.0.0.1,::1"));
    }

    private void backUp() {
        Commands.run(0, "backup", data.resolve("backup").toString(), "--data=" + data);
    }

    private ServedApi restore() throws IOException {
        Files.move(data.resolve("store"), data.resolve("former-store"));
        Files.move(data.resolve("backup"), data.resolve("store"));
        return serve();
    }

    private void assertAdoptionSays(String text) {
        String said = Commands.output(0, "cluster", "adopt", "--data=" + data);
        assertTrue(said.contains(text), said);
    }

    private static String link(ServedApi api, String name) {
        URI link =
                URI.create(
                        TextForms.format(api.run(new MakeLoginLink(new LoginName(name))).link()));
        return link.getRawPath() + "?" + link.getRawQuery();
    }

    private static boolean logsIn(ServedApi api, String link) {
        var browser = new Browser(api);
        browser.post(link);
        return browser.isLoggedIn();
    }

    @Test
    void onlyALinkThatIsStillUnusedWorks() throws IOException {
        List<String> links;
        try (var api = serve()) {
            String root = api.administrator("root", false, false);
            List<String> names =
                    Stream.generate(() -> JmapUser.add(api, root).name()).limit(3).toList();
            links = names.stream().map(it -> link(api, it)).toList();
            backUp();
            assertTrue(logsIn(api, links.get(1)));
            var _ = link(api, names.get(2)); // replaces the earlier one
        }

        try (var api = restore()) {
            assertAdoptionSays("the login link has ended");

            assertEquals(
                    List.of(true, false, false),
                    links.stream().map(it -> logsIn(api, it)).toList());
        }
    }

    @Test
    void onlyASubscriptionThatHasStayedIsLeft() throws Exception {
        try (var service = new PushService()) {
            List<JmapUser> users;
            try (var api = serve()) {
                String root = api.administrator("root", false, false);
                users = List.of(JmapUser.add(api, root), JmapUser.add(api, root));
                String device =
                        "deviceClientId: 'd', url: '%s/d', %s"
                                .formatted(service.origin(), service.keys());
                List<String> ids =
                        users.stream().map(it -> it.create("PushSubscription", device)).toList();
                backUp();
                assertEquals("", users.getLast().destroy("PushSubscription", ids.getLast()));
            }

            try (var api = restore()) {
                assertAdoptionSays("push has ended");

                assertEquals(
                        List.of(1, 0), users.stream().map(it -> subscriptions(api, it)).toList());
            }
        }
    }

    private static int subscriptions(ServedApi api, JmapUser user) {
        return new JmapUser(api, user.name(), user.account())
                .call("PushSubscription/get", "")
                .path("list")
                .size();
    }
}
