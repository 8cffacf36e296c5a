package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class JmapCoreTest extends JmapFixture {
    private int status(String authorization) {
        return api.send(ada.request("/.well-known/jmap").setHeader("Authorization", authorization))
                .status();
    }

    /** RFC 8620 §1.7, §2, §3.3, §3.4 */
    @Test
    void theSessionNeedsALoginAndHasAbsoluteAddresses() {
        JsonNode session = ada.session();
        assertEquals(
                ada.request("/jmap/api").build().uri().toString(),
                session.path("apiUrl").asString());
        assertEquals(
                json(
                        "{methodResponses: [], createdIds: {a: 'b'}, sessionState: "
                                + session.path("state")
                                + "}"),
                ada.post(
                                json("{using: [], methodCalls: [], createdIds: {a: 'b'}, later: 1}")
                                        .toString())
                        .ok());
        for (String it :
                List.of("", "Basic !", "Bearer a.b.c", ada.basic("wrong"), ada.basic(""))) {
            assertEquals(401, status(it), it);
        }
        assertEquals(
                200,
                status(
                        "Bearer culver."
                                + Base64.getUrlEncoder()
                                        .withoutPadding()
                                        .encodeToString(
                                                (ada.name() + ":" + ServedApi.PASSWORD)
                                                        .getBytes(StandardCharsets.UTF_8))));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "windows-1252"})
    void basicTakesAPasswordThatIsNotAscii(Charset charset) {
        String name = "j\u00F6rg-" + UUID.randomUUID() + "@example.org";
        api.call(root, "account add", "account", name, "password", "Pr\u20ACis-\u00FC24").ok();
        byte[] credential = (name + ":Pr\u20ACis-\u00FC24").getBytes(charset);

        assertEquals(200, status("Basic " + Base64.getEncoder().encodeToString(credential)));
    }

    /** RFC 8620 §2, §3.1, §6.1, §6.2, §7.3, §8.3; RFC 8621 §1.3.1 */
    @Test
    void theSessionNamesLimitsAndVariables() {
        JsonNode session = ada.session();
        assertEquals(
                json(
                        "{maxSizeUpload: 52428800, maxConcurrentUpload: 4, maxSizeRequest: 10000000, maxConcurrentRequests: 8, maxCallsInRequest: 32,"
                                + " maxObjectsInGet: 2000, maxObjectsInSet: 500, collationAlgorithms: ['i;unicode-casemap']}"),
                session.findValue("urn:ietf:params:jmap:core"));
        assertEquals(
                json(
                        "{maxMailboxesPerEmail: 20, maxMailboxDepth: 32, maxSizeMailboxName: 255, maxSizeAttachmentsPerEmail: 36700160, mayCreateTopLevelMailbox: true}"),
                session.path("accounts")
                        .findValue("urn:ietf:params:jmap:mail")
                        .deepCopy()
                        .asObject()
                        .without("emailQuerySortOptions"));
        assertTrue(
                JmapUser.texts(session.findValue("emailQuerySortOptions")).contains("receivedAt"));
        assertEquals(
                List.of("accountId blobId name type ", "accountId ", "types closeafter ping "),
                Stream.of("downloadUrl", "uploadUrl", "eventSourceUrl")
                        .map(it -> session.path(it).asString().replaceAll("[^{]*\\{(\\w+)}", "$1 "))
                        .toList());
        assertEquals(
                Optional.of("application/json"),
                api.send(
                                ada.request("/jmap/api")
                                        .header("Content-Type", "application/json")
                                        .POST(
                                                HttpRequest.BodyPublishers.ofString(
                                                        json("{using: [], methodCalls: []}")
                                                                .toString())),
                                HttpResponse.BodyHandlers.discarding())
                        .headers()
                        .firstValue("Content-Type"));
    }

    /** RFC 8620 §2; RFC 9698 §4 */
    @Test
    void offersNothingThatIsNotSetUpAndBoundsConnections(@TempDir Path data) throws IOException {
        try (ServedApi other =
                JmapUser.serve(
                        data, Map.of("culver.lmtp.relay", "", "culver.jmap.connections", 1))) {
            other.call(
                            other.administrator("root", false, false),
                            "account add",
                            "account",
                            "a",
                            "hash",
                            ServedApi.HASH)
                    .ok();
            var user = new JmapUser(other, "a", "");
            JsonNode session = user.session();
            // Some programs cannot read mail without submission.
            assertTrue(session.toString().contains("submission"));
            assertFalse(
                    session.toString().contains("vacationresponse")
                            || user.imapResponse("CAPABILITY").contains("JMAP"));
            try (var second =
                    new Socket(
                            InetAddress.getLoopbackAddress(),
                            other.server.jmap().orElseThrow().getPort())) {
                second.setSoTimeout(60_000);
                assertEquals(-1, second.getInputStream().read());
            }
        }
    }

    @Test
    void requestsShareALoginThatEndsWithItsStreamsAtANewPassword() {
        try (Stream<String> events = events(ada.request("/jmap/events"))) {
            Eventually.eventually(() ->
                    !api.call(root, "session list", "account", ada.name())
                            .ok()
                            .path("sessions")
                            .isEmpty());
            assertEquals(
                    1,
                    api.call(root, "session list", "account", ada.name())
                            .ok()
                            .path("sessions")
                            .size());
            api.call(root, "account password", "account", ada.name(), "hash", "{PLAIN}another")
                    .ok();
            assertEquals(List.of(), events.toList());
        }
        assertEquals(401, status(ada.basic(ServedApi.PASSWORD)));
        assertEquals(200, status(ada.basic("another")));
    }

    @Test
    void aLoginHoldsOnlyForItsAddress() {
        String password =
                api.call(
                                root,
                                "account app-password add",
                                "account",
                                ada.name(),
                                "name",
                                "a",
                                "networks",
                                List.of("192.0.2.1"))
                        .ok()
                        .path("password")
                        .asString();
        assertEquals(
                List.of(200, 401),
                Stream.of("192.0.2.1", "192.0.2.2")
                        .map(it ->
                                api.send(
                                                ada.request("/.well-known/jmap")
                                                        .setHeader(
                                                                "Authorization",
                                                                ada.basic(password))
                                                        .header("X-Forwarded-For", it))
                                        .status())
                        .toList());
    }

    private String problem(String body) {
        ServedApi.Answer answer = ada.post(body);
        assertEquals(400, answer.status());
        return answer.json()
                .path("limit")
                .asString(
                        answer.json()
                                .path("type")
                                .asString()
                                .replace("urn:ietf:params:jmap:error:", ""));
    }

    /** RFC 8620 §1.5, §3.1, §3.6.1 */
    @Test
    void refusesWhatIsNoRequest() {
        for (String it :
                List.of(
                        "",
                        "{} {}",
                        "{\"a\":1,\"a\":2}",
                        "\"\\ud800\"",
                        "1e999",
                        "9".repeat(400),
                        "[".repeat(10_000_000),
                        "[" + "[],".repeat(3_000_000) + "1]")) {
            assertEquals("notJSON", problem(it));
        }
        for (String it :
                List.of(
                        "[]",
                        "{using: []}",
                        "{using: [1], methodCalls: []}",
                        "{using: [], methodCalls: [['a', [], 'b']]}")) {
            assertEquals("notRequest", problem(json(it).toString()));
        }
        assertEquals(
                "unknownCapability", problem(json("{using: ['x'], methodCalls: []}").toString()));
        assertEquals("maxSizeRequest", problem(" ".repeat(10_000_001)));
        assertEquals(
                "maxCallsInRequest",
                problem(
                        json("{using: [], methodCalls: "
                                        + Collections.nCopies(33, "['a', {}, 'b']")
                                        + "}")
                                .toString()));
        assertTrue(
                api.send(ada.request("/jmap/api").POST(HttpRequest.BodyPublishers.ofString("{}")))
                        .body()
                        .contains("notJSON"));
    }

    /** RFC 8620 §1.8, §3.6.2 */
    @Test
    void knowsOnlyTheMethodsInUseAndContinuesAfterAnError() {
        JsonNode responses =
                ada.post(
                                json("{using: ['urn:ietf:params:jmap:core'], methodCalls: [['Email/get', {}, 'a'], ['Core/echo', {b: 1}, 'c']]}")
                                        .toString())
                        .ok()
                        .path("methodResponses");
        assertEquals("unknownMethod", responses.at("/0/1/type").asString());
        assertEquals(json("['Core/echo', {b: 1}, 'c']"), responses.path(1));
    }

    /** RFC 8620 §3.7 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    '#type': {resultOf: 'a', name: 'Core/echo', path: '/l/*/x~1y'}   | [1, 2, 3]
                    '#type': {resultOf: 'a', name: 'Core/echo', path: '/l/0/x~1y/1'} | 2
                    '#type': {resultOf: 'a', name: 'Core/echo', path: '/n'}          | null
                    '#type': {resultOf: 'a', name: 'Core/echo', path: '/l/*/z'}      | 'invalidResultReference'
                    '#type': {resultOf: 'a', name: 'Core/echo', path: 'l'}           | 'invalidResultReference'
                    '#type': {resultOf: 'a', name: 'Email/get', path: '/l'}          | 'invalidResultReference'
                    '#type': {resultOf: 'b', name: 'Core/echo', path: '/l'}          | 'invalidResultReference'
                    '#type': {resultOf: 'a', name: 'Core/echo', path: []}            | 'invalidResultReference'
                    '#x': {resultOf: 'a', name: 'Core/echo', path: '/l'}, x: 1       | 'invalidArguments'
                    """)
    void resolvesReferences(String arguments, String expected) {
        assertEquals(
                json(expected),
                ada.calls(
                                "['Core/echo', {l: [{'x/y': [1, 2]}, {'x/y': 3}], n: null}, 'a'], ['Core/echo', {"
                                        + arguments
                                        + "}, 'b']")
                        .at("/1/1/type"));
    }

    @Test
    void stopsReferencesThatDouble() {
        var calls = new StringBuilder("['Core/echo', {}, '0']");
        for (int i = 1; i < 32; i++) {
            calls.append(
                    ", ['Core/echo', {'#a': %1$s, '#b': %1$s}, '%2$s']"
                            .formatted(
                                    "{resultOf: '" + (i - 1) + "', name: 'Core/echo', path: ''}",
                                    i));
        }
        assertEquals("requestTooLarge", ada.calls(calls.toString()).findValue("type").asString());
    }

    /** RFC 8620 §1.2, §1.3, §1.4, §3.9, §5.1, §5.2, §5.5, §5.6; RFC 8621 §4.2, §4.4 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    Email/get          | idz: []                                     | invalidArguments
                    Email/get          | ids: 'M1'                                   | invalidArguments
                    Email/get          | ids: ['a b']                                | invalidArguments
                    Email/get          | properties: ['colour']                      | invalidArguments
                    Email/get          | properties: ['header:From:asDate']          | invalidArguments
                    Email/get          | properties: ['header:Received:asURLs']      | invalidArguments
                    Email/get          | bodyProperties: ['header:a:all:asText']     | invalidArguments
                    Mailbox/get        | properties: ['colour']                      | invalidArguments
                    Email/changes      | sinceState: 'a', maxChanges: 0              | invalidArguments
                    Thread/changes     | maxChanges: 1                               | invalidArguments
                    Email/changes      | sinceState: 'a'                             | cannotCalculateChanges
                    Email/changes      | sinceState: '0-00000000'                    | cannotCalculateChanges
                    Mailbox/changes    | sinceState: '1-00000000'                    | cannotCalculateChanges
                    Email/queryChanges | sinceQueryState: '999-00000000'             | cannotCalculateChanges
                    Email/query        | limit: -1                                   | invalidArguments
                    Email/query        | position: 9007199254740992                  | invalidArguments
                    Email/query        | anchor: 'M1'                                | anchorNotFound
                    Mailbox/query      | anchor: 'M1'                                | anchorNotFound
                    Email/query        | sort: [{property: 'colour'}]                | unsupportedSort
                    Email/query        | sort: [{property: 'to', collation: 'a'}]    | unsupportedSort
                    Email/query        | sort: [{property: 'hasKeyword'}]            | invalidArguments
                    Email/query        | filter: {colour: 1}                         | unsupportedFilter
                    Email/query        | filter: {operator: 'XOR', conditions: []}   | invalidArguments
                    Email/query        | filter: {header: []}                        | invalidArguments
                    Email/query        | filter: {header: ['a', 'b', 'c']}           | invalidArguments
                    Email/query        | filter: {after: '2026-01-01t00:00:00z'}     | invalidArguments
                    Email/changes      | sinceState: 'a', maxChanges: -1             | invalidArguments
                    Mailbox/changes    | sinceState: '1-00000000~~a'                 | cannotCalculateChanges
                    Email/query        | filter: {after: '2026-01-01T00:00:00+01:00'} | invalidArguments
                    Email/set          | ifInState: ''                               | stateMismatch
                    """)
    void namesTheErrorOfACall(String method, String arguments, String type) {
        assertEquals(type, ada.error(method, arguments));
    }

    /** RFC 8620 §5.1 */
    @Test
    void boundsIdsAndFilters() {
        assertEquals(
                json("['a']"),
                ada.call("Email/get", "ids: " + Collections.nCopies(2_000, "'a'"))
                        .path("notFound"));
        assertEquals(
                "requestTooLarge",
                ada.error("Email/get", "ids: " + Collections.nCopies(2_001, "'a'")));
        IntFunction<String> nested =
                depth ->
                        "filter: "
                                + "{operator: 'NOT', conditions: [".repeat(depth)
                                + "{text: 'a'}"
                                + "]}".repeat(depth);
        assertEquals(json("[]"), ada.call("Email/query", nested.apply(32)).path("ids"));
        assertEquals("unsupportedFilter", ada.error("Email/query", nested.apply(33)));
    }

    private Stream<String> events(HttpRequest.Builder request) {
        return api.send(request, HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(it -> it.length() > 1);
    }

    private List<String> event(HttpRequest.Builder request, Runnable change) {
        try (Stream<String> events = events(request)) {
            change.run();
            return events.toList();
        }
    }

    /** RFC 8620 §7.1, §7.3; RFC 8621 §1.5 */
    @Test
    void pushesTheChosenTypesAndWhatWasMissed() {
        String path = "/jmap/events?closeafter=state&ping=0&types=";
        assertTrue(
                event(
                                ada.request(path + "EmailDelivery"),
                                () -> ada.append("INBOX", "Subject: a\n\n"))
                        .getLast()
                        .contains("\"EmailDelivery\":\"" + ada.state()));
        List<String> flagged =
                event(
                        ada.request(path + "Email,EmailDelivery"),
                        () -> ada.imap("SELECT INBOX", "STORE 1 FLAGS a"));
        assertEquals("event: state", flagged.getFirst());
        assertEquals(
                "data: "
                        + json(
                                "{'@type': 'StateChange', changed: {"
                                        + ada.account()
                                        + ": {Email: '"
                                        + ada.state()
                                        + "'}}}"),
                flagged.getLast());
        ada.imap("CREATE a");
        assertTrue(
                event(
                                ada.request(path + "*")
                                        .header("Last-Event-ID", flagged.get(1).substring(4)),
                                () -> {})
                        .getLast()
                        .contains(ada.state()));
        try (Stream<String> pings = events(ada.request("/jmap/events?ping=1"))) {
            assertEquals(List.of("event: ping", "data: {\"interval\":1}"), pings.limit(2).toList());
        }
    }

    /** RFC 8620 §3.6.1 */
    @Test
    void boundsTheStreamsAndUnfinishedRequestsOfAUser() throws IOException {
        List<Stream<String>> streams =
                IntStream.range(0, 100).mapToObj(_ -> events(ada.request("/jmap/events"))).toList();
        assertEquals(
                429,
                api.send(ada.download(ada.append("INBOX", "A: b\n\n").replace('M', 'B'))).status());
        streams.forEach(Stream::close);
        List<Socket> slow = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            slow.add(
                    new Socket(
                            InetAddress.getLoopbackAddress(),
                            api.server.jmap().orElseThrow().getPort()));
            slow.getLast()
                    .getOutputStream()
                    .write(
                            ("POST /jmap/api HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 9\r\nAuthorization: "
                                            + ada.basic(ServedApi.PASSWORD)
                                            + "\r\n\r\n{")
                                    .getBytes(StandardCharsets.UTF_8));
        }
        Eventually.eventually(() -> slow.stream().anyMatch(JmapCoreTest::hasAnswer));
        assertEquals("maxConcurrentRequests", problem("{}"));
        for (Socket it : slow) {
            it.close();
        }
        Eventually.eventually(() ->
                problem("{}").equals("notRequest") && api.send(ada.download("B1")).status() == 200);
    }

    static boolean hasAnswer(Socket socket) {
        try {
            return socket.getInputStream().available() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
