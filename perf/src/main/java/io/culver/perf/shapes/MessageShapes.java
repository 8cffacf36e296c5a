package io.culver.perf.shapes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import tools.jackson.databind.JsonNode;

/**
 * Messages of a stranger. Each is delivered through a filter, indexed, read in each way, and sent
 * on.
 */
final class MessageShapes {
    /** Reads each kind of field, and the body. */
    static final String FILTER =
            """
            require ["body", "date", "envelope", "variables", "mime", "foreverypart", "imap4flags", "duplicate"];
            if header :matches "subject" "*b*c*" { set "a" "${1}"; }
            if address :domain :is ["from", "to"] "b.example" { addflag "a"; }
            if date :is "date" "year" "1999" { addflag "b"; }
            if date :is "received" "year" "1999" { addflag "b"; }
            if header :mime :anychild :param "name" :contains "content-type" "exe" { addflag "c"; }
            if body :text :contains "lottery" { addflag "d"; }
            """;

    private static final String HEAD = "From: " + Visitor.USER + "\r\nTo: eve@example.com\r\n";

    /** What stands before the run in each field. */
    private static final List<String> FIELDS =
            List.of(
                    "Subject: ",
                    "From: ",
                    "To: ",
                    "Date: ",
                    "Message-ID: ",
                    "References: ",
                    "Received: ",
                    "List-Id: ",
                    "Content-Type: text/plain; name=",
                    "Content-Disposition: attachment; filename*=utf-8''");

    private static final List<String> BODIES =
            List.of(
                    "text/plain; charset=utf-8",
                    "text/html",
                    "text/enriched",
                    "text/calendar",
                    "text/plain\r\nContent-Transfer-Encoding: quoted-printable");

    private static final List<String> FORMS =
            List.of(
                    "subject",
                    "from",
                    "to",
                    "sentAt",
                    "messageId",
                    "references",
                    "preview",
                    "headers",
                    "bodyStructure",
                    "bodyValues",
                    "attachments",
                    "header:List-Id:asText",
                    "header:List-Id:asURLs",
                    "header:To:asGroupedAddresses");

    private MessageShapes() {}

    static List<Shape> all() {
        List<Shape> all = new ArrayList<>();
        for (Filler filler : Filler.values()) {
            for (String field : FIELDS) {
                String name = field.substring(0, field.indexOf(':'));
                String others = HEAD.replaceFirst("(?m)^" + name + ":.*\r\n", "");
                all.add(
                        message(
                                filler + " in " + name,
                                100_000,
                                it -> others + field + filler.text(it) + "\r\n\r\nHello\r\n"));
            }
            for (String type : BODIES) {
                all.add(
                        message(
                                filler + " in " + type.replaceFirst("(?s).*: ", ""),
                                200_000,
                                it -> body(type, filler.text(it))));
            }
        }
        all.addAll(structures());
        all.add(
                new Shape(
                        "message: long subjects in one folder",
                        40,
                        MessageShapes::listLongSubjects));
        return all;
    }

    private static List<Shape> structures() {
        return List.of(
                message("fields", 9_000, it -> HEAD + "X-A: b\r\n".repeat(it) + "\r\nHello\r\n"),
                message(
                        "folded lines",
                        9_000,
                        it -> HEAD + "Subject: a\r\n" + " b\r\n".repeat(it) + "\r\nHello\r\n"),
                message("empty lines", 100_000, it -> body("text/plain", "\r\n".repeat(it))),
                message(
                        "quoted lines",
                        50_000,
                        it -> body("text/plain; format=flowed", ">> a \r\n".repeat(it))),
                message(
                        "depth of quotes",
                        100_000,
                        it -> body("text/plain; format=flowed", ">".repeat(it))),
                message("nested tags", 40_000, it -> body("text/html", "<div>".repeat(it))),
                message(
                        "folded lines of a card",
                        50_000,
                        it -> body("text/vcard", "BEGIN:VCARD\r\nFN:a" + "\r\n b".repeat(it))),
                message("text parts", 9_000, it -> parts("\r\nA line of plain text", it)),
                message(
                        "encoded parts",
                        9_000,
                        it -> parts("Content-Transfer-Encoding: base64\r\n\r\nYWJj", it)),
                message(
                        "attached messages",
                        4_000,
                        it -> parts("Content-Type: message/rfc822\r\n\r\nSubject: a\r\n\r\nb", it)),
                message(
                        "lines like a boundary",
                        50_000,
                        it -> parts("\r\n" + "--bx\r\n".repeat(it), 1)),
                message(
                        "nested messages",
                        1_000,
                        it ->
                                HEAD
                                        + "Content-Type: message/rfc822\r\n\r\n".repeat(it)
                                        + "\r\nHello\r\n"));
    }

    static String body(String type, String text) {
        return HEAD + "Content-Type: " + type + "\r\n\r\n" + text + "\r\n";
    }

    static String parts(String part, int count) {
        return body(
                "multipart/mixed; boundary=b", ("--b\r\n" + part + "\r\n").repeat(count) + "--b--");
    }

    private static Shape message(String name, int size, IntFunction<String> message) {
        return new Shape(
                "message: " + name,
                size,
                (visitor, it) -> deliverAndRead(visitor, message.apply(it)));
    }

    /** Returns the id of the email. */
    @CanIgnoreReturnValue
    static String deliver(Visitor visitor, String message)
            throws IOException, InterruptedException {
        require(visitor.deliver(message), "250 ");
        visitor.imap("NOOP");
        return visitor.jmap("Email/query", Map.of()).path("ids").path(0).asString();
    }

    private static void deliverAndRead(Visitor visitor, String message)
            throws IOException, InterruptedException {
        String id = deliver(visitor, message);
        require(
                visitor.imap(
                        "FETCH * (ENVELOPE BODYSTRUCTURE PREVIEW BINARY.PEEK[1] BODY.PEEK[HEADER.FIELDS (SUBJECT X-B)] BODY.PEEK[])"),
                " OK ");
        require(
                visitor.imap("SORT (SUBJECT DISPLAYFROM DISPLAYTO DATE) UTF-8 OR TEXT lottery ALL"),
                " OK ");
        require(visitor.imap("THREAD REFERENCES UTF-8 ALL"), " OK ");
        require(visitor.imap("SEARCH FUZZY TEXT lottery"), " OK "); // waits for the index
        JsonNode emails =
                visitor.jmap(
                        "Email/get",
                        Map.of(
                                "ids",
                                List.of(id),
                                "properties",
                                FORMS,
                                "fetchAllBodyValues",
                                true));
        require(emails.path("list").path(0).path("id").asString(emails.toString()), id);
        visitor.jmap(
                "SearchSnippet/get",
                Map.of("emailIds", List.of(id), "filter", Map.of("text", "lottery")));
        String identity =
                visitor.jmap("Identity/get", Map.of()).path("list").path(0).path("id").asString();
        visitor.jmap(
                "EmailSubmission/set",
                Map.of("create", Map.of("a", Map.of("emailId", id, "identityId", identity))));
        visitor.open("/timeline", Map.of("q", "lottery"));
    }

    /** Together they are more than a response of JMAP may have. */
    private static void listLongSubjects(Visitor visitor, int count)
            throws IOException, InterruptedException {
        for (int i = 0; i < count; i++) {
            deliver(visitor, "Subject: " + Filler.WORDS.text(1_000_000) + "\r\n\r\n");
        }
        JsonNode ids = visitor.jmap("Email/query", Map.of()).path("ids");
        JsonNode emails =
                visitor.jmap("Email/get", Map.of("ids", ids, "properties", List.of("subject")));
        require(
                emails.has("list") ? emails.path("list").size() + " listed" : emails.toString(),
                count + " listed");
    }

    /** A costly message must still be delivered, listed and downloadable. */
    private static void require(String response, String expected) throws IOException {
        if (!response.contains(expected)) {
            throw new IOException(
                    "refused: " + response.substring(0, Math.min(200, response.length())));
        }
    }
}
