package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.json;
import static io.culver.standalone.http.JmapUser.refusal;
import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.console.LateClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** New emails and blobs. */
class JmapCreationTest extends JmapFixture {
    private static final int MOST = 2 << 20;

    @Override
    Map<String, Object> settings(Path data) {
        return Map.of("culver.limits.message-mebibytes", 2);
    }

    private String draft(String properties) {
        return ada.create("Email", ada.into("Drafts") + ", " + properties);
    }

    private String download(JsonNode object) {
        return api.send(ada.download(object.required("blobId").asString())).body();
    }

    /** RFC 8620 §1.4; RFC 8621 §4.1.2.3, §4.1.2.4, §4.6 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    subject | ' Grüße aus Köln, 東京 und 😀, in a subject that needs several encoded words'
                    subject | '=?utf-8?q?not_encoded?='
                    from | [{name: 'Müller, J.', email: 'j@x'}, {name: 'a "b" <c>', email: 'jö@ü'}]
                    to | [{name: null, email: 'unfinished'}]
                    header:Cc:asGroupedAddresses | [{name: 'Büro', addresses: [{name: 'Ä', email: 'a@x'}]}, {name: 'b', addresses: []}]
                    references | ['a@x', 'b@x']
                    messageId | ['own@x']
                    sentAt | '2026-01-05T09:00:00-03:30'
                    receivedAt | '2020-01-05T09:00:00Z'
                    header:List-Post:asURLs | ['mailto:a@x', 'https://x/']
                    header:X-Raw:all | [' a\\r\\n b', 'c']
                    """)
    void returnsWhatWasGiven(String property, String value) {
        assertEquals(
                json(value),
                ada.email(draft("'" + property + "': " + value), "properties: ['" + property + "']")
                        .path(property));
    }

    /** RFC 8621 §4.6 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    'header:X': ' a\\r\\nBcc: e@x' | header:X
                    'header:X': ' a\\nb' | header:X
                    'header:X': ' a\\r\\n \\r\\n b' | header:X
                    to: [{email: 'a@x>\\r\\nBcc: <e@x'}] | to
                    references: ['a@x\\r\\nb'] | references
                    headers: [], id: 'M1' | headers id
                    subject: 'a', 'header:subject': 'b' | header:subject
                    'header:From:asDate': '2026-01-05T09:00:00Z' | header:From:asDate
                    'header:Content-Type': 'a/b' | header:Content-Type
                    bodyStructure: {partId: 't'}, textBody: [] | textBody
                    subject: 'a', bodyStructure: {partId: 't', 'header:Subject': 'b'} | bodyStructure
                    textBody: [{partId: 't'}, {partId: 't'}] | textBody
                    htmlBody: [{partId: 't', type: 'text/plain'}] | htmlBody
                    textBody: [{partId: 'none'}] | textBody/0/partId
                    textBody: [{partId: 't', blobId: 'B1'}] | textBody/0
                    textBody: [{partId: 't', charset: 'utf-8', size: 1}] | textBody/0/charset textBody/0/size
                    textBody: [{partId: 't', 'header:Content-Transfer-Encoding': 'a'}] | textBody/0/header:Content-Transfer-Encoding
                    attachments: [{partId: 't', type: 'a/b\\r\\nX: y'}] | attachments/0
                    bodyValues: {t: {value: '', isTruncated: true}} | bodyValues/t/isTruncated
                    bodyValues: {t: {value: '', isEncodingProblem: true}} | bodyValues/t/isEncodingProblem
                    textBody: [{partId: 't', headers: []}] | textBody/0/headers
                    textBody: [{partId: 't', 'header:X': 'a', 'header:x:asText': 'b'}] | textBody/0/header:x:asText
                    textBody: [{partId: 't', cid: 'a', 'header:Content-ID': '<b>'}] | textBody/0/header:Content-ID
                    textBody: [{partId: 't', type: 'text/html'}] | textBody
                    htmlBody: [{partId: 't'}, {partId: 't'}] | htmlBody
                    bodyStructure: {partId: 't'}, attachments: [] | attachments
                    keywords: {a: false}, receivedAt: 'soon' | receivedAt keywords
                    """)
    void refusesWhatIsAmbiguousOrAddsAField(String properties, String names) {
        String before = ada.state();
        assertEquals(
                "invalidProperties " + names,
                ada.tryCreate(
                        "Email",
                        ada.into("Drafts") + ", bodyValues: {t: {value: 'a'}}, " + properties));
        assertEquals(before, ada.state());
    }

    /** RFC 8620 §6; RFC 8621 §4.6, §4.9 */
    @Test
    void composesTextsAndAttachmentsAndReplacesItsDraft() {
        String text = "ä \n" + "long ".repeat(500) + "\n.\nend ";
        String file = "x\n".repeat(200_000);
        String name = "Größe ".repeat(20) + "\".txt";
        String id =
                draft(
                        "subject: 'a\\r\\nBcc: e@x', textBody: [{partId: 't'}], htmlBody: [{partId: 'h'}], bodyValues: {t: {value: "
                                + StringNode.valueOf(text)
                                + "}, h: {value: '<p>'}},"
                                + "attachments: [{blobId: '%s', type: 'image/png', cid: 'c@x'}, {blobId: '%s', type: 'text/plain', name: '%s'}, {blobId: '%s', type: 'message/rfc822'}]"
                                        .formatted(
                                                ada.upload(""),
                                                ada.upload(file),
                                                name,
                                                ada.upload("Subject: inner\n\nText")));
        JsonNode email = ada.email(id, "fetchTextBodyValues: true");
        assertEquals(
                List.of(
                        "multipart/mixed",
                        "multipart/alternative",
                        "text/plain",
                        "multipart/related",
                        "text/html",
                        "image/png",
                        "text/plain",
                        "message/rfc822"),
                ada.email(id, "properties: ['bodyStructure']").findValuesAsString("type"));
        assertEquals(text, email.findValue("value").asString());
        assertTrue(
                email.path("bcc").isNull()
                        && email.hasNonNull("messageId")
                        && email.hasNonNull("sentAt"));
        assertTrue(download(email).lines().allMatch(it -> it.length() <= 998));
        JsonNode inner =
                ada.call("Email/parse", "blobIds: [" + email.at("/attachments/2/blobId") + "]")
                        .path("parsed")
                        .iterator()
                        .next();
        assertEquals("Text", download(inner.at("/textBody/0")));
        assertKeepsAttachmentWhenReplaced(email, name, file);
    }

    private void assertKeepsAttachmentWhenReplaced(JsonNode email, String name, String file) {
        String id = email.path("id").asString();
        JsonNode next =
                ada.call(
                                "Email/set",
                                "destroy: ['"
                                        + id
                                        + "'], create: {a: {"
                                        + ada.into("Drafts")
                                        + ", attachments: ["
                                        + email.at("/attachments/1")
                                                .deepCopy()
                                                .asObject()
                                                .without("partId")
                                        + "]}}")
                        .at("/created/a");
        JsonNode kept = ada.email(next.path("id").asString(), "properties: null");
        assertEquals(
                List.of(name, file),
                List.of(
                        kept.at("/attachments/0/name").asString(),
                        download(kept.at("/attachments/0"))));
        assertEquals(next, kept.deepCopy().asObject().retain("id", "blobId", "threadId", "size"));
        assertEquals(
                "blobNotFound B1 x",
                ada.tryCreate(
                        "Email",
                        ada.into("Drafts") + ", attachments: [{blobId: 'B1'}, {blobId: 'x'}]"));
    }

    private JsonNode imported(String properties) {
        return ada.call("Email/import", "emails: {a: {" + properties + "}}");
    }

    /** RFC 8621 §4.8, §4.9 */
    @Test
    void importsAndParsesAnUpload() {
        String message =
                "Received: by a; 5 Jan 2026 09:00 +0100\nReceived: by b; 4 Jan 2026 09:00 +0100\nFrom: jö@ü\n\nharbour\n";
        String blob = ada.upload(message);
        String none = ada.upload("no mail");
        String given = "blobId: '" + blob + "', " + ada.into("INBOX", "Archive");
        JsonNode created = imported(given + ", keywords: {$seen: true}").at("/created/a");
        assertEquals(message.replace("\n", "\r\n"), download(created));
        assertEquals(
                json(
                        "{id: "
                                + created.path("id")
                                + ", receivedAt: '2026-01-05T08:00:00Z', from: [{name: null, email: 'jö@ü'}], keywords: {$seen: true}, "
                                + ada.into("INBOX", "Archive")
                                + "}"),
                ada.email(
                        created.path("id").asString(),
                        "properties: ['receivedAt', 'from', 'keywords', 'mailboxIds']"));
        assertNotEquals(created.path("id"), imported(given).requiredAt("/created/a/id"));
        assertEquals(2, ada.call("Email/query", "filter: {body: 'harbour'}").path("ids").size());
        assertEquals(
                "invalidProperties blobId mailboxIds keywords",
                refusal(imported("blobId: 'x', keywords: 1")));
        assertEquals("invalidEmail", refusal(imported(given.replace(blob, none))));
        assertEquals(
                json(
                        "{accountId: '%s', parsed: {%s: {id: null, 'header:fROM': ' jö@ü', bodyValues: {'1': {value: 'har', isEncodingProblem: false, isTruncated: true}}}}, notParsable: ['%s'], notFound: ['x']}"
                                .formatted(ada.account(), blob, none)),
                ada.call(
                        "Email/parse",
                        "blobIds: ['%s', '%s', 'x'], properties: ['id', 'header:fROM', 'bodyValues'], fetchAllBodyValues: true, maxBodyValueBytes: 3"
                                .formatted(blob, none)));
        assertEquals(
                "invalidArguments",
                ada.error("Email/parse", "blobIds: [], properties: ['header:From:asDate']"));
    }

    /** RFC 8620 §5.4, §6.1, §6.3; RFC 8621 §4.7 */
    @Test
    void copiesBetweenAccountsButKeepsUploadsToTheirUser() {
        JmapUser bob = JmapUser.add(api, root);
        bob.imap("SETACL INBOX " + ada.name() + " lriw");
        ada.session();
        JmapUser guest = ada.in(bob);
        String id = draft("subject: 'moved', keywords: {a: true}");
        String from = "fromAccountId: '" + ada.account() + "', ";
        JsonNode blobs = guest.call("Blob/copy", from + "blobIds: ['B1', 'x']");
        assertEquals("notFound", refusal(blobs));
        assertEquals(
                List.of(200, 404),
                Stream.of(guest, bob)
                        .map(it ->
                                api.send(it.download(blobs.at("/copied/B1").asString())).status())
                        .toList());
        assertEquals("invalidArguments", ada.error("Email/copy", from + "create: {}"));
        assertEquals("fromAccountNotFound", bob.error("Email/copy", from + "create: {}"));
        assertEquals(
                "stateMismatch",
                guest.error("Email/copy", from + "create: {}, ifFromInState: 'a'"));
        JsonNode responses =
                ada.calls(
                        "['Email/copy', {"
                                + from
                                + "accountId: '"
                                + bob.account()
                                + "', onSuccessDestroyOriginal: true, create: {a: {id: '"
                                + id
                                + "', "
                                + guest.into("INBOX")
                                + "}, b: {}}}, 'c']");
        assertEquals("invalidProperties id", refusal(responses.at("/0/1")));
        assertEquals(
                List.of("Email/set", id, "c"),
                Stream.of("/1/0", "/1/1/destroyed/0", "/1/2")
                        .map(it -> responses.at(it).asString())
                        .toList());
        assertEquals(
                "* SEARCH 1", bob.imapResponse("EXAMINE INBOX", "SEARCH KEYWORD a SUBJECT moved"));
    }

    /** RFC 8620 §6, §6.1, §8.5 */
    @Test
    void boundsUploadsAndMessages() {
        JsonNode largest =
                ada.upload(HttpRequest.BodyPublishers.ofByteArray(new byte[MOST])).json();
        String blob = largest.path("blobId").asString();
        assertEquals(
                json(
                        "{accountId: '%s', blobId: '%s', type: 'a/b', size: %s}"
                                .formatted(ada.account(), blob, MOST)),
                largest);
        assertEquals(
                "tooLarge " + MOST,
                ada.tryCreate(
                        "Email", ada.into("Drafts") + ", attachments: [{blobId: '" + blob + "'}]"));
        assertEquals(
                "tooLarge",
                ada.tryCreate(
                        "Email",
                        ada.into("Drafts")
                                + ", attachments: "
                                + Collections.nCopies(501, "{blobId: 'x'}")));
        assertEquals(
                "tooLarge",
                ada.tryCreate(
                        "Email",
                        ada.into("Drafts")
                                + ", attachments: "
                                + Collections.nCopies(70, "{blobId: '" + blob + "-1'}")));
        String state = ada.state();
        List<String> later = IntStream.range(0, 500).mapToObj(_ -> ada.upload("a")).toList();
        assertEquals(
                List.of(404, 200),
                Stream.of(blob, later.getFirst())
                        .map(it -> api.send(ada.download(it)).status())
                        .toList());
        assertEquals(state, ada.state());
    }

    private static Socket beginUpload(JmapUser ada) throws IOException {
        var socket =
                new Socket(
                        InetAddress.getLoopbackAddress(),
                        ada.api().server.jmap().orElseThrow().getPort());
        socket.getOutputStream()
                .write(
                        ("POST /jmap/upload/"
                                        + ada.account()
                                        + " HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\nAuthorization: "
                                        + ada.basic(ada.password())
                                        + "\r\n\r\nfffffff\r\na")
                                .getBytes(UTF_8));
        return socket;
    }

    /** RFC 8620 §3.6.1, §8.5 */
    @Test
    void uploadsThatNeverEndAreBounded() throws IOException {
        try (Socket endless = beginUpload(ada)) {
            endless.getOutputStream().write(new byte[MOST]);
            assertEquals(
                    "HTTP/1.1 413", new String(endless.getInputStream().readNBytes(12), UTF_8));
        }
        List<Socket> slow =
                List.of(
                        beginUpload(ada),
                        beginUpload(ada),
                        beginUpload(ada),
                        beginUpload(ada),
                        beginUpload(ada));
        eventually(() -> slow.stream().anyMatch(JmapCoreTest::hasAnswer));
        assertEquals(
                "maxConcurrentUpload",
                ada.upload(HttpRequest.BodyPublishers.noBody()).json().path("limit").asString());
        for (Socket it : slow) {
            it.close();
        }
        eventually(() -> ada.upload(HttpRequest.BodyPublishers.noBody()).status() == 201);
    }

    /** RFC 8621 §5 */
    @Test
    void marksMatchesInEscapedSnippets() {
        String id =
                draft(
                        "subject: '<Böat> & co', htmlBody: [{partId: 'h'}], bodyValues: {h: {value: '"
                                + "far ".repeat(50)
                                + "<b>böat</b> &lt;ü ".repeat(50)
                                + "'}}");
        JsonNode response =
                ada.call(
                        "SearchSnippet/get",
                        "emailIds: ['" + id + "', 'x'], filter: {text: 'BÖAT'}");
        String preview = response.at("/list/0/preview").asString();
        assertEquals(
                "&lt;<mark>Böat</mark>&gt; &amp; co", response.at("/list/0/subject").asString());
        assertEquals(json("['x']"), response.path("notFound"));
        assertTrue(
                preview.contains("far <mark>böat</mark> &lt;ü")
                        && preview.getBytes(UTF_8).length <= 255,
                preview);
        assertEquals(
                json("[{emailId: '" + id + "', subject: null, preview: null}]"),
                ada.call(
                                "SearchSnippet/get",
                                "emailIds: ['"
                                        + id
                                        + "'], filter: {operator: 'NOT', conditions: [{text: 'böat'}]}")
                        .path("list"));
    }

    /** RFC 8620 §1.2; RFC 8621 §4.8 */
    @Test
    void duplicatesAreIndependentAndAllIdsAreSafeInAddresses() {
        String blob = ada.upload("Subject: a\n\n");
        String given = "blobId: '" + blob + "', ";
        JsonNode first = imported(given + ada.into("INBOX")).at("/created/a");
        String second = imported(given + ada.into("INBOX")).at("/created/a/id").asString();
        assertNotEquals(blob, first.path("blobId").asString());
        assertEquals("", ada.update("Email", first.path("id").asString(), "keywords: {a: true}"));
        assertEquals(json("{}"), ada.email(second, "properties: ['keywords']").path("keywords"));
        assertEquals("invalidProperties mailboxIds", refusal(imported(given + "mailboxIds: {}")));
        Stream.of(
                        blob,
                        second,
                        ada.account(),
                        ada.id("INBOX"),
                        first.path("threadId").asString(),
                        first.path("blobId").asString())
                .forEach(it -> assertTrue(it.matches("[A-Za-z][-\\w]{0,254}"), it));
    }

    /** RFC 8620 §6, §8.5 */
    @Test
    void anUploadHasHalfAnHourAndOutlastsLaterOnes(@TempDir Path data) throws IOException {
        var clock = new LateClock();
        try (ServedApi other = JmapUser.serve(data, Map.of(), clock)) {
            JmapUser user = JmapUser.add(other, other.administrator("root", false, false));
            String blob = user.upload("a");
            List<Socket> all = new ArrayList<>();
            while (all.size() < 5) {
                all.add(beginUpload(user));
            }
            eventually(() ->
                    all.stream().anyMatch(JmapCoreTest::hasAnswer)); // so the other four have begun
            Socket slow =
                    all.stream().filter(it -> !JmapCoreTest.hasAnswer(it)).findAny().orElseThrow();
            slow.setSoTimeout(20_000);
            for (int minute = 1; minute <= 55; minute++) { // the login has an hour
                clock.lag(Duration.ofMinutes(-minute));
                user.session();
                if (minute == 5 || minute == 55) {
                    assertFalse(JmapCoreTest.hasAnswer(slow));
                    slow.getOutputStream().write('a');
                }
            }
            assertEquals("HTTP/1.1 408", new String(slow.getInputStream().readNBytes(12), UTF_8));
            for (Socket it : all) {
                it.close();
            }
            clock.lag(Duration.ofHours(-47));
            var _ = user.upload("b");
            assertEquals("a", other.send(user.download(blob)).body());
        }
    }
}
