package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What keeps a panel in step. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PanelApiTest {
    private record Posted(String body, HttpHeaders headers) {}

    private final BlockingQueue<Posted> accepted = new LinkedBlockingQueue<>();
    private final AtomicInteger refusals = new AtomicInteger();
    private ServedApi api;
    private String root;
    private HttpServer receiver;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        api =
                new ServedApi(
                        data,
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.http.private-targets",
                                "127.0.0.1",
                                "culver.http.longest-retention",
                                "30d"));
        root = api.administrator("root", false, false);
        receiver =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        call -> {
                            try (call) {
                                var posted =
                                        new Posted(
                                                new String(
                                                        call.getRequestBody().readAllBytes(),
                                                        StandardCharsets.UTF_8),
                                                HttpHeaders.of(
                                                        call.getRequestHeaders(), (_, _) -> true));
                                call.sendResponseHeaders(
                                        refusals.getAndDecrement() <= 0 && accepted.add(posted)
                                                ? 204
                                                : 500,
                                        -1);
                            }
                        });
        receiver.start();
    }

    @AfterAll
    void stop() {
        api.close();
        receiver.stop(0);
    }

    private JsonNode as(String command, Object... arguments) {
        return api.awaited(root, api.call(root, command, arguments)).ok();
    }

    private String add(String name) {
        as("account add", "account", name, "none", true);
        return name;
    }

    private static List<String> changes(JsonNode events) {
        return events.valueStream()
                .map(it ->
                        it.get("number")
                                + " "
                                + it.get("change").asString()
                                + " "
                                + it.path("account").asString())
                .toList();
    }

    @Test
    void aReceiverGetsItsAccountsAndTasksInOrderAcrossFailuresAndANewSecret() throws Exception {
        Object[] hook = {"name", "hook", "domain", "e.example"};
        String first =
                as(
                                "receiver add",
                                "name",
                                "hook",
                                "domain",
                                "e.example",
                                "kinds",
                                List.of("account", "task"),
                                "address",
                                "http://127.0.0.1:" + receiver.getAddress().getPort())
                        .get("secret")
                        .asString();
        as("receiver add", "name", "usual", "domain", "e.example");
        refusals.set(1);
        assertEquals("status 500", as("receiver test", hook).get("reason").asString());
        assertTrue(as("receiver test", hook).get("accepted").asBoolean());
        assertTrue(accepted.take().body.contains("receiver.test"));
        String second = as("receiver renew", hook).get("secret").asString();
        assertNotEquals(first, second);

        refusals.set(1);
        changeAccounts();

        List<String> expected =
                Stream.of(
                                "1 added a",
                                "2 renamed b",
                                "3 disabled b",
                                "4 enabled b",
                                "5 deleted b",
                                "6 added b",
                                "7 deleted b",
                                "8 added c",
                                "9 done c")
                        .map(it -> it + "@e.example")
                        .toList();
        List<String> got = new ArrayList<>();
        while (got.size() < expected.size()) {
            Posted it = Objects.requireNonNull(accepted.poll(1, TimeUnit.MINUTES), got::toString);
            new Webhook(first).verify(it.body, it.headers);
            new Webhook(second).verify(it.body, it.headers);
            assertFalse(it.body.contains("f.example"));
            got.addAll(changes(ServedApi.JSON.readTree(it.body).get("data")));
        }
        assertEquals(expected, got);
        assertEquals(expected, changes(as("event directory", hook).get("events")));
        assertEquals(
                0,
                as("event directory", "name", "usual", "domain", "e.example").get("events").size());
    }

    private void changeAccounts() {
        add("a@e.example");
        add("a@f.example");
        as("account rename", "account", "a@e.example", "newName", "b@e.example");
        for (String it : List.of("disable", "disable", "enable", "delete", "undelete")) {
            as("account " + it, "account", "b@e.example");
        }
        as("account rename", "account", "b@e.example", "newName", "b@f.example");
        as("account verify", "account", "b@f.example");
        as("account rename", "account", "a@f.example", "newName", "c@e.example");
        as("account verify", "account", "c@e.example");
    }

    @Test
    void takesValuesAsItReturnsThem() {
        String ada = add("ada@q.example");
        String panel = api.administrator("q", false, false, "q.example");
        JsonNode quota = as("account quota", "account", ada, "storage", "1G");
        assertEquals(
                quota,
                as(
                        "account quota",
                        "account",
                        ada,
                        "storage",
                        quota.at("/storage/limit").asLong()));
        assertEquals(400, api.call(root, "account quota", "account", ada, "storage", -1).status());
        JsonNode kept = as("account retention", "account", ada, "period", "20d");
        assertEquals(
                kept,
                api.call(
                                panel,
                                "account retention",
                                "account",
                                ada,
                                "period",
                                kept.get("retention").asString())
                        .ok());
        assertEquals(
                403,
                api.call(panel, "account retention", "account", ada, "period", "31d").status());
    }

    @Test
    void findsAnAccountByItsIdAndItsPersonAfterARenaming() {
        String id =
                "id:" + as("account show", "account", add("ada@i.example")).get("id").asString();
        String panel = api.administrator("i", false, false, "i.example");
        api.call(panel, "account person", "account", id, "person", "Ada Lovelacé").ok();
        assertEquals(
                1,
                api.call(panel, "account find", "text", "lovelace ad").ok().get("accounts").size());
        as("account rename", "account", id, "newName", "king@j.example");
        as("account delete", "account", id);
        as("account undelete", "account", "king@j.example");
        assertEquals("king@j.example", as("account show", "account", id).get("account").asString());
        assertEquals(
                "king@j.example",
                as("account find", "text", "Ada Lovelace", "domain", "j.example")
                        .at("/accounts/0/account")
                        .asString());
        assertEquals(
                "no such account in your domains: " + id,
                api.call(panel, "account show", "account", id).json().get("detail").asString());
        assertEquals(
                0, api.call(panel, "account find", "text", "lovelace").ok().get("accounts").size());
    }

    @Test
    void aTokenHasOnlyItsRightsAndNetworks() {
        String ada = add("ada@t.example");
        String token =
                as(
                                "administrator add",
                                "name",
                                "t",
                                "rights",
                                List.of("accounts"),
                                "networks",
                                List.of("127.0.0.0/8"))
                        .get("token")
                        .asString();
        api.call(token, "account disable", "account", ada).ok();
        for (String it : List.of("event list", "mailbox list", "account logins")) {
            assertEquals(403, api.call(token, it, "account", ada).status());
        }
        assertEquals(
                403,
                api.call(token, "support add", "domain", "t.example", "account", ada).status());
        assertEquals(
                401,
                api.send(
                                api.request(token, "/api/v1/caller/show")
                                        .header("X-Forwarded-For", "192.0.2.1"))
                        .status());
        assertEquals(403, new Browser(api).post("/login/token", "token", token).status());
    }

    @Test
    void aReaderSeesTasksWithoutTheirResults() {
        long task = as("export", "account", add("ada@r.example")).get("task").asLong();
        JsonNode seen = api.call(api.administrator("r", false, true), "task list").ok();
        assertFalse(seen.findValuesAsString("task").contains(String.valueOf(task)));
        String reader =
                as("administrator add", "name", "r2", "readOnly", true, "content", true)
                        .get("token")
                        .asString();
        seen = api.call(reader, "task show", "task", task).ok();
        assertEquals("done", seen.get("state").asString());
        assertFalse(seen.has("result"));
    }

    @Test
    void theNextOwnerOfADomainGetsNoAuditLinesAndNoBrand() {
        as("domain add", "domain", "d.example");
        as("domain brand", "domain", "d.example", "name", "Former");
        add("ada@d.example");
        assertEquals(
                List.of("add-account", "set-brand", "add-domain"),
                as("domain audit", "domain", "d.example").findValuesAsString("action"));
        as("domain remove", "domain", "d.example");
        as("domain add", "domain", "d.example");
        assertEquals(
                List.of("add-domain"),
                as("domain audit", "domain", "d.example").findValuesAsString("action"));
        assertFalse(as("domain show", "domain", "d.example").has("brand"));
    }

    @ParameterizedTest
    @CsvSource({"%zz, 1, INVALID", "a, 20000, TOO_BIG"})
    void aMalformedAddressGetsAProblem(String text, int times, String code) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), api.uri("").getPort())) {
            socket.getOutputStream()
                    .write(
                            ("GET /api/v1/account/find?text="
                                            + text.repeat(times)
                                            + " HTTP/1.1\r\nHost: a\r\n\r\n")
                                    .getBytes(StandardCharsets.UTF_8));
            String problem =
                    new BufferedReader(
                                    new InputStreamReader(
                                            socket.getInputStream(), StandardCharsets.UTF_8))
                            .lines()
                            .filter(it -> it.startsWith("{"))
                            .findFirst()
                            .orElseThrow();
            assertEquals(code, ServedApi.JSON.readTree(problem).path("code").asString());
        }
    }
}
