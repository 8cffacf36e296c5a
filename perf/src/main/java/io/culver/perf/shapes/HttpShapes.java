package io.culver.perf.shapes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Requests of JMAP, the API and the console. */
final class HttpShapes {
    private static final String USER = Visitor.USER;

    /** What fits into the line or a header of a request, also after percent-encoding. */
    private static final int IN_HEAD = 4_000;

    /** Sends a text. */
    private interface WithText {
        void run(Visitor visitor, String text) throws IOException, InterruptedException;
    }

    private HttpShapes() {}

    static List<Shape> all() {
        List<Shape> all = new ArrayList<>();
        for (Filler filler : Filler.FEW) {
            for (var texts : List.of(inJmap(), inApi(), inSettings())) {
                texts.forEach((name, step) -> all.add(filled(name, filler, 200_000, step)));
            }
            inHeads().forEach((name, step) -> all.add(filled(name, filler, IN_HEAD, step)));
        }
        all.addAll(items());
        return all;
    }

    private static Shape filled(String name, Filler filler, int size, WithText step) {
        return new Shape(
                name.replace(": ", ": " + filler + " in "),
                size,
                (visitor, it) -> step.run(visitor, filler.text(it)));
    }

    private static SequencedMap<String, WithText> inJmap() {
        SequencedMap<String, WithText> all = new LinkedHashMap<>();
        all.put("jmap: a subject", (visitor, it) -> create(visitor, Map.of("subject", it)));
        all.put(
                "jmap: a name",
                (visitor, it) ->
                        create(visitor, Map.of("to", List.of(Map.of("name", it, "email", USER)))));
        all.put(
                "jmap: an address",
                (visitor, it) -> create(visitor, Map.of("to", List.of(Map.of("email", it)))));
        all.put("jmap: a raw field", (visitor, it) -> create(visitor, Map.of("header:Cc", it)));
        all.put("jmap: a text", (visitor, it) -> create(visitor, part("a", it)));
        all.put("jmap: a file name", (visitor, it) -> create(visitor, part(it, "a")));
        all.put(
                "jmap: a query",
                (visitor, it) -> visitor.jmap("Email/query", Map.of("filter", Map.of("text", it))));
        all.put(
                "jmap: a property",
                (visitor, it) ->
                        visitor.jmap(
                                "Email/get",
                                Map.of("ids", List.of(), "properties", List.of("header:" + it))));
        all.put(
                "jmap: a mailbox",
                (visitor, it) ->
                        visitor.jmap(
                                "Mailbox/set", Map.of("create", Map.of("a", Map.of("name", it)))));
        all.put(
                "jmap: a query of mailboxes",
                (visitor, it) ->
                        visitor.jmap("Mailbox/query", Map.of("filter", Map.of("name", it))));
        all.put(
                "jmap: an identity",
                (visitor, it) ->
                        visitor.jmap(
                                "Identity/set",
                                Map.of("create", Map.of("a", Map.of("email", it)))));
        all.put(
                "jmap: a state",
                (visitor, it) -> visitor.jmap("Email/changes", Map.of("sinceState", it)));
        return all;
    }

    private static SequencedMap<String, WithText> inApi() {
        SequencedMap<String, WithText> all = new LinkedHashMap<>();
        all.put(
                "api: an account",
                (visitor, it) -> visitor.api("account/disable", Map.of("account", it)));
        all.put(
                "api: a password",
                (visitor, it) ->
                        visitor.api(
                                "account/password",
                                Map.of("account", Visitor.COLLEAGUE, "password", it)));
        all.put(
                "api: a domain",
                (visitor, it) -> visitor.api("domain/remove", Map.of("domain", it)));
        return all;
    }

    private static SequencedMap<String, WithText> inSettings() {
        SequencedMap<String, WithText> all = new LinkedHashMap<>();
        all.put(
                "api: a grantee",
                (visitor, it) ->
                        visitor.api(
                                "mailbox/share",
                                Map.of(
                                        "account", USER, "mailbox", "INBOX", "with", it, "rights",
                                        "")));
        all.put(
                "api: a rule",
                (visitor, it) ->
                        visitor.api(
                                "filter/add",
                                Map.of(
                                        "account",
                                        Visitor.COLLEAGUE,
                                        "field",
                                        "subject",
                                        "match",
                                        "is",
                                        "value",
                                        it,
                                        "flag",
                                        true)));
        all.put(
                "api: an absence",
                (visitor, it) ->
                        visitor.api(
                                "absence/set",
                                Map.of(
                                        "account",
                                        Visitor.COLLEAGUE,
                                        "state",
                                        "off",
                                        "subject",
                                        it,
                                        "text",
                                        it)));
        all.put(
                "api: the name of an argument",
                (visitor, it) -> visitor.api("account/disable", Map.of(it, "a")));
        all.put(
                "console: a login name",
                (visitor, it) ->
                        visitor.page(
                                "/login",
                                Map.of(
                                        "name",
                                        it.substring(0, it.length() / 12) + "@",
                                        "password",
                                        "a")));
        return all;
    }

    private static SequencedMap<String, WithText> inHeads() {
        SequencedMap<String, WithText> all = new LinkedHashMap<>();
        all.put(
                "api: a query",
                (visitor, it) ->
                        visitor.apiQuery("message/find", Map.of("account", USER, "text", it)));
        all.put("console: a search", (visitor, it) -> visitor.open("/timeline", Map.of("q", it)));
        for (String header : List.of("User-Agent", "Cookie", "Accept-Language", "Authorization")) {
            all.put(
                    "console: " + header,
                    (visitor, it) -> visitor.withHeader(header, it.replaceAll("[^ -~]", "%")));
        }
        return all;
    }

    private static Map<String, Object> part(String name, String text) {
        return Map.of(
                "bodyStructure",
                Map.of("partId", "a", "type", "text/plain", "name", name),
                "bodyValues",
                Map.of("a", Map.of("value", text)));
    }

    private static void create(Visitor visitor, Map<String, ?> properties)
            throws IOException, InterruptedException {
        String inbox =
                visitor.jmap("Mailbox/query", Map.of("filter", Map.of("role", "inbox")))
                        .path("ids")
                        .path(0)
                        .asString();
        Map<String, Object> email = new HashMap<>(properties);
        email.put("mailboxIds", Map.of(inbox, true));
        visitor.jmap("Email/set", Map.of("create", Map.of("a", email)));
    }

    private static <T> List<T> many(int count, IntFunction<T> item) {
        return IntStream.range(0, count).mapToObj(item).toList();
    }

    private static List<Shape> items() {
        Shape.Step letters =
                (visitor, it) ->
                        MessageShapes.deliver(
                                visitor, MessageShapes.body("text/plain", "a".repeat(1_000 * it)));
        Shape.Step attachment =
                (visitor, it) ->
                        MessageShapes.deliver(
                                visitor, CommandShapes.encoded("QUJD".repeat(19), 1_200 * it));
        return List.of(
                new Shape(
                        "jmap: recipients",
                        9_000,
                        (visitor, it) ->
                                create(
                                        visitor,
                                        Map.of(
                                                "to",
                                                many(it, at -> Map.of("email", "a" + at + "@b"))))),
                new Shape(
                        "jmap: ids",
                        2_000,
                        (visitor, it) ->
                                visitor.jmap(
                                        "Email/get",
                                        Map.of("ids", many(it, at -> "E" + (at + 1))))),
                new Shape(
                        "jmap: conditions",
                        900,
                        (visitor, it) ->
                                visitor.jmap(
                                        "Email/query",
                                        Map.of("filter", anyOf(many(it, at -> "w" + at))))),
                new Shape(
                        "jmap: words of a query",
                        20_000,
                        (visitor, it) ->
                                visitor.jmap(
                                        "Email/query",
                                        Map.of(
                                                "filter",
                                                Map.of(
                                                        "text",
                                                        CommandShapes.joined(
                                                                it, " ", at -> "w" + at))))),
                new Shape("jmap: length of texts in a snippet", 250, letters, HttpShapes::snippet),
                new Shape("jmap: a part in ranges", 100, attachment, HttpShapes::downloadRanges));
    }

    private static Map<String, Object> anyOf(List<String> texts) {
        return Map.of(
                "operator",
                "OR",
                "conditions",
                texts.stream().map(it -> Map.of("body", it)).toList());
    }

    private static JsonNode ids(Visitor visitor) throws IOException, InterruptedException {
        return visitor.jmap("Email/query", Map.of()).path("ids");
    }

    private static void snippet(Visitor visitor, int length)
            throws IOException, InterruptedException {
        visitor.jmap(
                "SearchSnippet/get",
                Map.of(
                        "emailIds",
                        ids(visitor),
                        "filter",
                        anyOf(many(16, at -> "a".repeat(length) + at))));
    }

    private static void downloadRanges(Visitor visitor, int count)
            throws IOException, InterruptedException {
        JsonNode email =
                visitor.jmap(
                        "Email/get", Map.of("ids", ids(visitor), "properties", List.of("blobId")));
        String part = email.path("list").path(0).path("blobId").asString() + "-1";
        for (int piece = 0; piece < count; piece++) {
            visitor.download(part, piece * 65_536 + "-" + (piece * 65_536 + 65_535));
        }
    }
}
