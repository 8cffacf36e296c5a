package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.http.ServedApi.Answer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ways to another domain that no single argument shows. */
@Tag("slow")
class DomainBordersTest {
    @TempDir private static Path data;
    private static ServedApi api;
    private static String root;
    private static String ofA;

    @BeforeAll
    static void start() throws IOException {
        api =
                new ServedApi(
                        data,
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.warm-up",
                                false,
                                "culver.accounts.default-domain",
                                "a.org"));
        root = api.administrator("root", false, false);
        ofA = api.administrator("of-a", false, false, "a.org");
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    private static void add(String name) {
        api.call(root, "account add", "account", name, "hash", ServedApi.HASH).ok();
    }

    private static long awaited(String token, Answer started) {
        return api.awaited(token, started).ok().get("task").asLong();
    }

    private static void assertHidden(long task) {
        api.call(root, "task show", "task", task).ok();
        assertEquals(404, api.call(ofA, "task show", "task", task).status());
        assertEquals(404, api.call(ofA, "task cancel", "task", task).status());
        assertFalse(
                api.call(ofA, "task list")
                        .ok()
                        .findValuesAsString("task")
                        .contains(String.valueOf(task)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"account/add?from=f", "account/password?from=f&domain=a.org"})
    void hidesTheFilesOfAccountsOfOthers(String path) {
        String file = "account,hash\nsecret@b.org,\n";
        assertHidden(awaited(root, api.post(root, path, file)));
        long own = awaited(ofA, api.post(ofA, path, file));
        assertEquals(
                1, api.call(ofA, "task show", "task", own).ok().at("/result/file/refused").asInt());
    }

    @Test
    void hidesAnExportWhoseNameHasChangedHands() {
        add("zed@b.org");
        api.call(root, "account alias", "account", "zed@b.org", "alias", "zed@a.org").ok();
        long export = awaited(root, api.call(root, "export", "account", "zed@a.org"));
        api.call(
                        root,
                        "account alias",
                        "account",
                        "zed@b.org",
                        "alias",
                        "zed@a.org",
                        "remove",
                        true)
                .ok();
        assertHidden(export);
        add("zed@a.org");
        assertHidden(export);
        api.call(
                        ofA,
                        "task show",
                        "task",
                        awaited(root, api.call(root, "export", "account", "zed@a.org")))
                .ok();
    }

    @Test
    void doesNotTellWhoExistsByTheDefaultDomain() {
        add("eve@b.org");
        for (String name : List.of("eve@b.org@a.org", "none@b.org@a.org")) {
            assertEquals(
                    "no such account in your domains: " + name,
                    api.call(ofA, "account add", "account", name, "none", true)
                            .json()
                            .path("detail")
                            .asString());
        }
    }

    @Test
    void endsAStreamWithTheRightsOfItsUser() {
        add("boss@a.org");
        api.administrator("boss@a.org", false, false, "a.org");
        String login = api.logIn("boss@a.org", ServedApi.PASSWORD);
        api.call(login, "receiver add", "name", "r", "domain", "a.org").ok();
        var follow = api.request(login, "/api/v1/event/follow?name=r&domain=a.org");
        try (Stream<String> stream = api.send(follow, HttpResponse.BodyHandlers.ofLines()).body();
                ImapClient imap = api.imap("boss@a.org")) {
            Iterator<String> lines = stream.iterator();
            assertEquals("{\"events\":[]}", lines.next());
            api.call(root, "administrator remove", "name", "boss@a.org").ok();
            imap.append("INBOX", "Subject: a\r\n\r\n".getBytes(StandardCharsets.UTF_8)).orThrow();
            String last = lines.next();
            assertTrue(last.contains("PERMISSION_DENIED"), last);
            assertFalse(lines.hasNext());
        }
    }

    @Test
    void asksAnAdministratorForThePasswordOfTheirOwnSecondFactor() {
        add("it@a.org");
        api.administrator("it@a.org", false, false, "a.org");
        String login = api.logIn("it@a.org", ServedApi.PASSWORD);
        assertEquals(
                403,
                api.call(login, "account second-factor", "account", "it@a.org", "state", "off")
                        .status());
    }
}
