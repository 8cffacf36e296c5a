package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;

/**
 * A user's client of JMAP. Tests write JSON without quotes around names, and with single ones
 * around strings.
 *
 * @param account the id of the one that its calls use
 */
record JmapUser(ServedApi api, String name, String account, String password) {
    static final String USING =
            "using: ['urn:ietf:params:jmap:core', 'urn:ietf:params:jmap:mail', 'urn:ietf:params:jmap:sieve'"
                    + ", 'urn:ietf:params:jmap:submission', 'urn:ietf:params:jmap:vacationresponse', 'urn:ietf:params:jmap:quota']";

    JmapUser(ServedApi api, String name, String account) {
        this(api, name, account, ServedApi.PASSWORD);
    }

    static ServedApi serve(Path data, String store) throws IOException {
        return serve(data, Map.of("culver.store", store));
    }

    static ServedApi serve(Path data, Map<String, Object> more) throws IOException {
        return serve(data, more, Clock.systemUTC());
    }

    static ServedApi serve(Path data, Map<String, Object> more, Clock clock) throws IOException {
        Map<String, Object> all =
                new HashMap<>(
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.jmap.enabled",
                                true,
                                "culver.jmap.port",
                                0,
                                "culver.limits.trusted-networks",
                                "127.0.0.1",
                                "culver.jmap.trusted-proxies",
                                "127.0.0.1",
                                "culver.lmtp.relay",
                                "127.0.0.1:" + ReservedPort.next()));
        all.putAll(more);
        return new ServedApi(data, all, clock);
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
                        .iterator()
                        .next()
                        .asString());
    }

    JmapUser in(JmapUser owner) {
        return new JmapUser(api, name, owner.account);
    }

    static JsonNode json(String text) {
        return ServedApi.JSON
                .reader()
                .with(JsonReadFeature.ALLOW_SINGLE_QUOTES)
                .with(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
                .readTree(text);
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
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
                .header("Authorization", basic(password));
    }

    HttpRequest.Builder download(String blob) {
        return request(
                "/jmap/download/" + account + "/" + blob + "/a%20%C3%A4.html?type=text%2Fhtml");
    }

    @CanIgnoreReturnValue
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
                                        + json(
                                                "{"
                                                        + (method.startsWith("Push")
                                                                ? arguments
                                                                : "accountId: '"
                                                                        + account
                                                                        + (arguments.isEmpty()
                                                                                ? "'"
                                                                                : "', "
                                                                                        + arguments))
                                                        + "}")
                                        + ", 'a']")
                        .path(0);
        assertEquals(expected, response.path(0).asString(), response::toString);
        return response.path(1);
    }

    @CanIgnoreReturnValue
    JsonNode call(String method, String arguments) {
        return call(method, arguments, method);
    }

    String error(String method, String arguments) {
        return call(method, arguments, "error").path("type").asString();
    }

    String state() {
        return call("Email/get", "ids: []").path("state").asString();
    }

    void imap(String... commands) {
        try (ImapClient client = api.imap(name)) {
            for (String it : commands) {
                client.command(it).orThrow();
            }
        }
    }

    /** Returns the new email's id. Each character of the message is an octet. */
    @CanIgnoreReturnValue
    String append(String mailbox, String message) {
        String before = state();
        try (ImapClient client = api.imap(name)) {
            client.append(
                            mailbox,
                            message.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1))
                    .orThrow();
        }
        return call("Email/changes", "sinceState: '" + before + "'").at("/created/0").asString();
    }

    JsonNode email(String id, String arguments) {
        return call("Email/get", "ids: ['" + id + "'], " + arguments).at("/list/0");
    }

    JsonNode mailbox(String named) {
        return call("Mailbox/get", "")
                .path("list")
                .valueStream()
                .filter(it -> it.path("name").asString().equals(named))
                .findAny()
                .orElseThrow();
    }

    /** The same user with a new app password, whose name is its restriction. */
    JmapUser withAppPassword(String root, String restriction) {
        return new JmapUser(
                api,
                name,
                account,
                api.call(
                                root,
                                "account app-password add",
                                "account",
                                name,
                                "name",
                                restriction,
                                restriction,
                                true)
                        .ok()
                        .path("password")
                        .asString());
    }

    String id(String mailbox) {
        return mailbox(mailbox).path("id").asString();
    }

    /** The property that puts an email into these mailboxes. */
    String into(String... mailboxes) {
        return Stream.of(mailboxes)
                .map(it -> id(it) + ": true")
                .collect(Collectors.joining(", ", "mailboxIds: {", "}"));
    }

    ServedApi.Answer upload(HttpRequest.BodyPublisher body) {
        return api.send(
                request("/jmap/upload/" + account).header("Content-Type", "a/b").POST(body));
    }

    String upload(String text) {
        return upload(HttpRequest.BodyPublishers.ofString(text))
                .json()
                .required("blobId")
                .asString();
    }

    /** Returns the new object's id. */
    String create(String type, String properties) {
        JsonNode response = call(type + "/set", "create: {a: {" + properties + "}}");
        assertEquals("", refusal(response), response::toString);
        return response.requiredAt("/created/a/id").asString();
    }

    /** Returns the {@link #refusal}, like {@link #update} and {@link #destroy}. */
    String tryCreate(String type, String properties) {
        return refusal(call(type + "/set", "create: {a: {" + properties + "}}"));
    }

    String update(String type, String id, String patch) {
        return refusal(call(type + "/set", "update: {'" + id + "': {" + patch + "}}"));
    }

    String destroy(String type, String id) {
        return refusal(call(type + "/set", "destroy: ['" + id + "']"));
    }

    /** The types and details of a response's errors, separated by spaces. */
    static String refusal(JsonNode response) {
        return Stream.of("notCreated", "notUpdated", "notDestroyed", "notCopied")
                .flatMap(it -> response.path(it).valueStream())
                .flatMap(JsonNode::propertyStream)
                .filter(it -> !it.getKey().equals("description"))
                .map(it ->
                        it.getValue().isArray()
                                ? String.join(" ", texts(it.getValue()))
                                : it.getValue().asString())
                .collect(Collectors.joining(" "));
    }

    /** The untagged responses to the last command. */
    String imapResponse(String... commands) {
        try (ImapClient client = api.imap(name)) {
            return Stream.of(commands)
                    .map(it ->
                            client.command(it).orThrow().untagged().stream()
                                    .map(line -> line.text().strip())
                                    .collect(Collectors.joining("\n")))
                    .toList()
                    .getLast();
        }
    }
}
