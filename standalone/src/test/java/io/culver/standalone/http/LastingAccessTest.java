package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.culver.standalone.http.ServedApi.Answer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What goes on acting has an owner, and nobody gets lasting access in passing. */
@Tag("slow")
class LastingAccessTest {
    @TempDir private static Path folder;
    private static ServedApi api;
    private static String root;

    @BeforeAll
    static void start() throws IOException {
        Path keys =
                Files.writeString(
                        folder.resolve("keys"),
                        Base64.getEncoder().encodeToString(new SecureRandom().generateSeed(32)));
        api =
                new ServedApi(
                        folder.resolve("data"),
                        Map.of(
                                "culver.store",
                                "embedded",
                                "culver.warm-up",
                                false,
                                "culver.mailbox.credential-keys",
                                keys.toString(),
                                "culver.http.private-targets",
                                "127.0.0.1/32"));
        root = api.administrator("root", false, false);
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    private static String add(String name) {
        api.call(root, "account add", "account", name, "hash", ServedApi.HASH).ok();
        try (ImapClient imap = api.imap(name)) {
            imap.append("INBOX", "Subject: diagnosis\r\n\r\n".getBytes(StandardCharsets.UTF_8))
                    .orThrow();
        }
        return name;
    }

    @Test
    void lastingAccessNeedsThePasswordAndIsInTheHistory() {
        String ada = add("ada@a.org");
        String login = api.logIn(ada, ServedApi.PASSWORD);
        Map<String, List<Object>> calls =
                Map.of(
                        "account app-password add", List.of("name", "spare"),
                        "mailbox share",
                                List.of(
                                        "mailbox",
                                        "INBOX",
                                        "with",
                                        add("bob@a.org"),
                                        "rights",
                                        "lr"),
                        "sieve put",
                                List.of("name", "forward", "script", "redirect \"eve@b.org\";"));
        calls.forEach((command, arguments) -> {
            Function<List<Object>, Integer> status =
                    more ->
                            api.call(
                                            login,
                                            command,
                                            Stream.of(List.of("account", ada), arguments, more)
                                                    .flatMap(List::stream)
                                                    .toArray())
                                    .status();
            assertEquals(
                    List.of(400, 403, 200),
                    Stream.of(
                                    List.<Object>of(),
                                    List.<Object>of("presentPassword", "wrong"),
                                    List.<Object>of("presentPassword", ServedApi.PASSWORD))
                            .map(status)
                            .toList(),
                    command);
        });
        api.call(root, "account password", "account", ada, "password", "1").ok();
        JsonNode changes =
                api.call(root, "account access-history", "account", ada).ok().get("changes");
        assertEquals("root", changes.get(0).get("by").asString());
        assertTrue(changes.get(changes.size() - 1).get("byUser").asBoolean(), changes::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "password1", "qwertyuiop", "grace@a.org"})
    void usersCannotChooseAGuessablePassword(String password) {
        api.call(root, "account add", "account", "grace@a.org", "hash", ServedApi.HASH);
        Answer answer =
                api.call(
                        api.logIn("grace@a.org", ServedApi.PASSWORD),
                        "account password",
                        "account",
                        "grace@a.org",
                        "password",
                        password,
                        "presentPassword",
                        ServedApi.PASSWORD);
        assertEquals(400, answer.status(), answer::body);
    }

    @Test
    void aReadOnlyTokenReadsSubjectsOnlyWithTheOption() {
        String cy = add("cy@a.org");
        assertEquals(
                403,
                api.call(api.administrator("monitor", false, true), "event list", "account", cy)
                        .status());
        String token =
                api.call(
                                root,
                                "administrator add",
                                "name",
                                "auditor",
                                "readOnly",
                                true,
                                "content",
                                true)
                        .ok()
                        .get("token")
                        .asString();
        assertTrue(api.call(token, "event list", "account", cy).body().contains("diagnosis"));
    }

    @Test
    void anExportStaysInItsDomainAndGoesWithItsAccount() {
        String dee = add("dee@a.org");
        String file =
                api.awaited(root, api.call(root, "export", "account", dee))
                        .ok()
                        .at("/result/file")
                        .asString();
        Function<String, Integer> download =
                token ->
                        api.send(api.request(token, "/api/v1/file/download?file=" + file)).status();
        assertEquals(403, download.apply(api.administrator("of-b", false, false, "b.org")));
        assertEquals(200, download.apply(root));
        api.call(root, "account delete", "account", dee, "now", true).ok();
        assertEquals(400, download.apply(root));
    }

    @Test
    void theHistoryNamesWhoStartedAnImport() {
        String eve = add("eve@a.org");
        String token = api.administrator("it", false, false, "a.org");
        api.awaited(
                        token,
                        api.post(
                                token,
                                "import?file=one.eml&account=" + eve,
                                "From: a@b.org\r\nSubject: approved\r\n\r\nText\r\n"))
                .ok();
        assertEquals(
                "it",
                api.call(
                                root,
                                "account history",
                                "account",
                                eve,
                                "newestFirst",
                                true,
                                "sessions",
                                true)
                        .ok()
                        .at("/changes/0/by/name")
                        .asString());
    }

    @Test
    void aReceiverEndsWithItsDomainAndItsSecretIsSealed() throws IOException {
        api.call(root, "domain add", "domain", "c.org").ok();
        String secret =
                api.call(
                                api.administrator("customer", false, false, "c.org"),
                                "receiver add",
                                "name",
                                "panel",
                                "domain",
                                "c.org",
                                "address",
                                "http://127.0.0.1:9/")
                        .ok()
                        .get("secret")
                        .asString();
        String key =
                new String(
                        Base64.getDecoder().decode(secret.replace("whsec_", "")),
                        StandardCharsets.ISO_8859_1);
        try (Stream<Path> files = Files.list(folder.resolve("data/store"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(
                        Files.readString(file, StandardCharsets.ISO_8859_1).contains(key),
                        file::toString);
            }
        }
        assertEquals(
                List.of("panel"),
                api.call(root, "administrator remove", "name", "customer")
                        .ok()
                        .findValuesAsString("name"));
        api.call(root, "domain remove", "domain", "c.org").ok();
        assertEquals(List.of(), api.call(root, "receiver list").ok().findValuesAsString("name"));
    }

    @Test
    void jsonAsTextIsNoFileAndAQuotaOfZeroIsTakenWithAWarning() {
        String fay = add("fay@a.org");
        String wrong =
                "{\"account\":\"%s\",\"password\":\"a long new secret\",\"presentPassword\":\"wrong\"}"
                        .formatted(fay);
        assertEquals(
                403,
                api.send(
                                api.request(root, "/api/v1/account/password")
                                        .header("Content-Type", "text/plain")
                                        .POST(HttpRequest.BodyPublishers.ofString(wrong)))
                        .status());
        HttpResponse<String> response =
                api.send(
                        api.request(root, "/api/v1/account/quota?storage=0&account=" + fay)
                                .POST(HttpRequest.BodyPublishers.noBody()),
                        HttpResponse.BodyHandlers.ofString());
        assertEquals(
                Optional.of("the limit 0 lets nothing in: for no limit, write unlimited"),
                response.headers().firstValue("Culver-Warning"));
    }
}
