package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A user's client of JMAP. Tests write JSON without quotes around names, and with single ones
 * around strings.
 *
 * @param account the id of the one that its calls use
 */
record JmapUser(ServedApi api, String name, String account) {
    static final String USING = "using: ['urn:ietf:params:jmap:core', 'urn:ietf:params:jmap:mail']";

    static ServedApi serve(Path data, String store) throws IOException {
        return new ServedApi(
                data,
                Map.of(
                        "culver.store",
                        store,
                        "culver.jmap.enabled",
                        true,
                        "culver.jmap.port",
                        0,
                        "culver.limits.trusted-networks",
                        "127.0.0.1",
                        "culver.jmap.trusted-proxies",
                        "127.0.0.1"));
    }

    static JmapUser add(ServedApi api, String root) {
        String name = UUID.randomUUID() + "@example.org";
        api.call(root, "account add", "account", name, "hash", ServedApi.HASH).ok();
        return new JmapUser(
                api,
                name,
                new JmapUser(api, name, "")
                        .session()
                        .path("primaryAccounts")
                        .elements()
                        .next()
                        .asText());
    }

    JmapUser in(JmapUser owner) {
        return new JmapUser(api, name, owner.account);
    }

    static JsonNode json(String text) {
        try {
            return ServedApi.JSON
                    .reader()
                    .with(JsonReadFeature.ALLOW_SINGLE_QUOTES)
                    .with(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
                    .readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    String basic(String password) {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                        URI.create(
                                "http://127.0.0.1:"
                                        + api.server.jmap().orElseThrow().getPort()
                                        + path))
                .header("Authorization", basic(ServedApi.PASSWORD));
    }

    HttpRequest.Builder download(String blob) {
        return request(
                "/jmap/download/" + account + "/" + blob + "/a%20%C3%A4.html?type=text%2Fhtml");
    }

    JsonNode session() {
        return api.send(request("/.well-known/jmap")).ok();
    }

    ServedApi.Answer post(String body) {
        return api.send(
                request("/jmap/api")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    JsonNode calls(String calls) {
        return post(json("{" + USING + ", methodCalls: [" + calls + "]}").toString())
                .ok()
                .path("methodResponses");
    }

    private JsonNode call(String method, String arguments, String expected) {
        JsonNode response =
                calls(
                                "['"
                                        + method
                                        + "', "
                                        + ((ObjectNode) json("{" + arguments + "}"))
                                                .put("accountId", account)
                                        + ", 'a']")
                        .path(0);
        assertEquals(expected, response.path(0).asText(), response::toString);
        return response.path(1);
    }

    JsonNode call(String method, String arguments) {
        return call(method, arguments, method);
    }

    String error(String method, String arguments) {
        return call(method, arguments, "error").path("type").asText();
    }

    String state() {
        return call("Email/get", "ids: []").path("state").asText();
    }

    void imap(String... commands) {
        try (ImapClient client = api.imap(name)) {
            for (String it : commands) {
                client.command(it).orThrow();
            }
        }
    }

    /** Returns the new email's id. Each character of the message is an octet. */
    String append(String mailbox, String message) {
        String before = state();
        try (ImapClient client = api.imap(name)) {
            client.append(
                            mailbox,
                            message.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1))
                    .orThrow();
        }
        return call("Email/changes", "sinceState: '" + before + "'").at("/created/0").asText();
    }

    JsonNode email(String id, String arguments) {
        return call("Email/get", "ids: ['" + id + "'], " + arguments).at("/list/0");
    }

    JsonNode mailbox(String named) {
        return call("Mailbox/get", "")
                .path("list")
                .valueStream()
                .filter(it -> it.path("name").asText().equals(named))
                .findAny()
                .orElseThrow();
    }
}
