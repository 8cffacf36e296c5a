package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.json;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class JmapMessageTest extends JmapFixture {
    /** A tilde stands for a line end. RFC 8621 §4.1.2.1, §4.1.2.2, §4.1.2.3, §4.1.2.4, §4.1.3 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    X: a~ b                                          | header:x              | ' a\\r\\n b'
                    X:\303\244\344                                   | header:X:asRaw        | 'ä\\ufffd'
                    X: 1~x: 2                                        | header:X:asText       | '2'
                    X: 1~x: 2                                        | header:X:asText:all   | ['1', '2']
                    X: 1                                             | header:Y:all          | []
                    X: 1~y:                                          | headers               | [{name: 'X', value: ' 1'}, {name: 'y', value: ''}]
                    Subject: a =?utf-8?q?=C3?=~ =?utf-8?b?pA==?= b   | subject               | 'a ä b'
                    Subject: =?utf-8?q?a=CC=88=00=0A?=               | subject               | 'ä'
                    Subject: a=?utf-8?q?b?= =?none?q?c?=             | subject               | 'a=?utf-8?q?b?= =?none?q?c?='
                    From: a@b                                        | sender                | null
                    To: =?utf-8?q?=C3=A4?= x=?utf-8?q?b?= <a@b>      | to                    | [{name: 'ä x=?utf-8?q?b?=', email: 'a@b'}]
                    X: =?utf-8?q?=C3=A4?= :; | header:X:asGroupedAddresses | [{name: 'ä', addresses: []}]
                    To: " A" <a@b>, G: c@d (C);                      | to                    | [{name: 'A', email: 'a@b'}, {name: 'C', email: 'c@d'}]
                    Cc: "a b"@c                                      | cc                    | [{name: null, email: '"a b"@c'}]
                    X: a, G:; | header:X:asGroupedAddresses | [{name: null, addresses: [{name: null, email: 'a'}]}, {name: 'G', addresses: []}]
                    References: <a@b> (<no@id>)~ <c@d>               | references            | ['a@b', 'c@d']
                    Message-ID: none                                 | messageId             | null
                    Date: Mon, 5 Jan 2026 09:00 -0330 (NST)          | sentAt                | '2026-01-05T09:00:00-03:30'
                    Date: soon                                       | sentAt                | null
                    List-Post: (c) <mailto:a@b>, <http://a/(b)>      | header:List-Post:asURLs | ['mailto:a@b', 'http://a/(b)']
                    List-Post: NO                                    | header:List-Post:asURLs | null
                    """)
    void parsesHeaderFields(String header, String property, String expected) {
        assertEquals(
                json(expected),
                ada.email(
                                ada.append("INBOX", header.replace('~', '\n') + "\n\nText\n"),
                                "properties: ['" + property + "']")
                        .path(property));
    }

    @Test
    void readsAHeaderThatIsTooLargeToBeStoredApart() {
        assertEquals(
                "last",
                ada.email(
                                ada.append(
                                        "INBOX",
                                        ("X: " + "y".repeat(70) + "\n").repeat(2_000)
                                                + "Subject: last\n\n"),
                                "properties: null")
                        .path("subject")
                        .asString());
    }

    private static String multipart(String subtype, String... parts) {
        String boundary = UUID.randomUUID().toString();
        return "Content-Type: multipart/"
                + subtype
                + "; boundary="
                + boundary
                + "\n"
                + Stream.of(parts)
                        .map(it -> "\n--" + boundary + "\n" + it)
                        .collect(Collectors.joining())
                + "\n--"
                + boundary
                + "--";
    }

    private static String part(String type, String id) {
        return "Content-Type: " + type + "\nContent-ID: <" + id + ">\n\n" + id;
    }

    private String lists(String message) {
        JsonNode email = ada.email(ada.append("INBOX", message), "properties: null");
        return Stream.of("textBody", "htmlBody", "attachments")
                        .map(it -> String.join("", email.path(it).findValuesAsString("cid")) + " ")
                        .collect(Collectors.joining())
                + email.path("hasAttachment");
    }

    /** The first message has the structure of the example in RFC 8621 §4.1.4. */
    @Test
    void choosesBodiesAndAttachments() {
        String choice =
                multipart(
                        "alternative",
                        multipart(
                                "mixed",
                                part("text/plain", "B"),
                                part("image/jpeg", "C"),
                                part("text/plain", "D")),
                        multipart("related", part("text/html", "E"), part("image/jpeg", "F")));
        assertEquals(
                "ABCDK AEK CFGHJ true",
                lists(
                        multipart(
                                "mixed",
                                part("text/plain", "A"),
                                multipart(
                                        "mixed",
                                        choice,
                                        part("image/jpeg\nContent-Disposition: attachment", "G"),
                                        part("application/x-excel", "H"),
                                        part("message/rfc822", "J")),
                                part("text/plain", "K"))));
        assertEquals("A A  false", lists(multipart("alternative", part("text/html", "A"))));
    }

    /** RFC 8621 §4.1.4, §4.2 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    plain; charset=iso-8859-1 | a=E4=0D=0Ab  | 0 | 'aä\\nb' | false | false
                    plain; charset=iso-8859-1 | a=E4b        | 2 | 'a'      | false | true
                    plain; charset=iso-8859-1 | a=E4         | 3 | 'aä'     | false | false
                    html                      | a<b c>d      | 4 | 'a'      | false | true
                    plain; charset=utf-8      | a=E4         | 0 | 'aä'     | true  | false
                    plain; charset=none       | a            | 0 | 'a'      | true  | false
                    """)
    void decodesAndCutsTexts(
            String type, String body, int most, String value, boolean isProblem, boolean isCut) {
        String id =
                ada.append(
                        "INBOX",
                        "Content-Transfer-Encoding: quoted-printable\nContent-Type: text/"
                                + type
                                + "\n\n"
                                + body);
        assertEquals(
                json(
                        "{'1': {value: %s, isEncodingProblem: %b, isTruncated: %b}}"
                                .formatted(value, isProblem, isCut)),
                ada.email(id, "fetchTextBodyValues: true, maxBodyValueBytes: " + most)
                        .path("bodyValues"));
    }

    /** RFC 8620 §6.2; RFC 8621 §4.1.4 */
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 900_000, 900_001, 900_002})
    void downloadsAPartOfTheStatedSizeWhileItsEmailExists(int size) {
        byte[] file = new byte[size];
        new SplittableRandom(size).nextBytes(file);
        String message =
                multipart(
                        "mixed",
                        "\nText",
                        "Content-Type: text/html; name*=utf-8''%C3%A4\nContent-Transfer-Encoding: base64\n\n"
                                + Base64.getMimeEncoder().encodeToString(file).replace("\r", ""));
        JsonNode email =
                ada.email(ada.append("INBOX", message), "properties: ['blobId', 'bodyStructure']");
        String blob = email.path("blobId").asString();
        assertEquals(
                json(
                        "{partId: '2', blobId: '"
                                + blob
                                + "-2', size: "
                                + size
                                + ", name: 'ä', type: 'text/html', charset: 'us-ascii', disposition: null, cid: null, language: null, location: null}"),
                email.at("/bodyStructure/subParts/1"));
        HttpResponse<byte[]> download =
                api.send(ada.download(blob + "-2"), HttpResponse.BodyHandlers.ofByteArray());
        assertArrayEquals(file, download.body());
        assertEquals(
                List.of(
                        "text/html",
                        "attachment; filename*=UTF-8''a%20%C3%A4.html",
                        "sandbox; default-src 'none'",
                        "nosniff"),
                Stream.of(
                                "Content-Type",
                                "Content-Disposition",
                                "Content-Security-Policy",
                                "X-Content-Type-Options")
                        .map(it -> download.headers().firstValue(it).orElse(""))
                        .toList());
        assertEquals(message.replace("\n", "\r\n"), api.send(ada.download(blob)).body());
        assertEquals(404, api.send(ada.download(blob + "-3")).status());
        ada.imap("SELECT INBOX", "STORE 1 FLAGS \\Deleted");
        assertEquals(404, api.send(ada.download(blob)).status());
    }

    /** RFC 8620 §3.5; RFC 8621 §4.1.4, §4.2, §4.4.1 */
    @Test
    void hasTheDefaultPropertiesAndFindsTextInAllAddresses() {
        String id =
                ada.append(
                        "INBOX",
                        "From: one@x\nTo: two@x\nCc: three@x\nBcc: four@x\nSubject: five\n\n"
                                + "word ".repeat(100));
        JsonNode email = ada.call("Email/get", "").at("/list/0");
        assertEquals(
                email,
                ada.email(id, "properties: null, fetchAllBodyValues: false, maxBodyValueBytes: 0"));
        assertEquals(
                "id blobId threadId mailboxIds keywords size receivedAt messageId inReplyTo references sender from to cc bcc"
                        + " replyTo subject sentAt hasAttachment preview bodyValues textBody htmlBody attachments",
                email.propertyStream().map(Map.Entry::getKey).collect(Collectors.joining(" ")));
        assertTrue(email.path("preview").asString().matches("word.{0,252}"));
        assertEquals(
                List.of(id),
                JmapUser.texts(
                        ada.call("Email/query", "filter: {text: 'one two three four five'}")
                                .path("ids")));
    }

    /** RFC 8621 §4.1.2.1 */
    @Test
    void dropsNul() {
        assertEquals(
                " ab",
                ada.call(
                                "Email/parse",
                                "properties: ['header:X'], blobIds: ['"
                                        + ada.upload("X: a\0b\r\n\r\n")
                                        + "']")
                        .findValue("header:X")
                        .asString());
    }

    /** RFC 9110 §8.6, §13.1.5, §14 */
    @Test
    void eachKindOfBlobHasALengthAndRanges() {
        String text = "0123456789".repeat(40_000);
        String encoded =
                Base64.getMimeEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
        String message =
                "Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n\r\n"
                        + text
                        + "\r\n--b\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                        + encoded
                        + "\r\n--b--\r\n";
        String stored =
                ada.email(ada.append("INBOX", message.replace("\r", "")), "properties: ['blobId']")
                        .path("blobId")
                        .asString();
        for (String blob : List.of(stored, ada.upload(message))) {
            assertRanges(blob, message);
            assertRanges(blob + "-1", text);
            assertRanges(blob + "-2", text);
        }
        for (String type : List.of("application/json", "text/plain", "text/event-stream")) {
            String path = "/jmap/download/" + ada.account() + "/" + stored + "-1/a?type=" + type;
            assertEquals("012", api.send(ada.request(path).header("Range", "bytes=0-2")).body());
        }
        assertEquals(new ServedApi.Answer(200, ""), api.send(ada.download(ada.upload(""))));
    }

    private void assertRanges(String blob, String text) {
        int size = text.length();
        var asText = HttpResponse.BodyHandlers.ofString();
        var head = api.send(ada.download(blob).HEAD(), asText).headers();
        assertEquals(size, head.firstValueAsLong("Content-Length").orElse(-1));
        var whole =
                api.send(
                        ada.download(blob)
                                .headers(
                                        "Accept-Encoding",
                                        "gzip",
                                        "Range",
                                        "bytes=1-2",
                                        "If-Range",
                                        "\"other\""),
                        asText);
        assertEquals(size, whole.headers().firstValueAsLong("Content-Length").orElse(-1));
        assertEquals(text, whole.body());
        var some =
                api.send(
                        ada.download(blob)
                                .headers(
                                        "Range",
                                        "bytes=300003-300007",
                                        "If-Range",
                                        head.firstValue("ETag").orElseThrow()),
                        asText);
        assertEquals(206, some.statusCode());
        assertEquals(text.substring(300_003, 300_008), some.body());
        assertEquals(
                List.of("bytes 300003-300007/" + size), some.headers().allValues("Content-Range"));
        var beyond = api.send(ada.download(blob).header("Range", "bytes=" + size + "-"), asText);
        assertEquals(416, beyond.statusCode());
        assertEquals(List.of("bytes */" + size), beyond.headers().allValues("Content-Range"));
    }
}
