package io.culver.perf.shapes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Commands of IMAP, POP3, ManageSieve and LMTP. */
final class CommandShapes {
    private static final String LINE = "QUJD".repeat(19);
    private static final String SMALL = MessageShapes.body("text/plain", "Hello");

    /** {@code $} stands for a literal. */
    private static final List<String> WITH_TEXT =
            List.of(
                    "SELECT $",
                    "LIST \"\" $",
                    "SEARCH SUBJECT $",
                    "SEARCH FUZZY BODY $",
                    "SEARCH HEADER $ a",
                    "GETMETADATA INBOX $",
                    "SETACL INBOX $ \"\"",
                    "FETCH 1 BODY.PEEK[HEADER.FIELDS ($)]",
                    "APPEND INBOX CATENATE (URL $)",
                    "NOTIFY SET (MAILBOXES $ NONE)");

    private CommandShapes() {}

    static List<Shape> all() {
        List<Shape> all = new ArrayList<>();
        for (Filler filler : Filler.FEW) {
            for (String command : WITH_TEXT) {
                all.add(
                        new Shape(
                                "imap: " + filler + " in " + command,
                                100_000,
                                (visitor, _) -> MessageShapes.deliver(visitor, SMALL),
                                (visitor, it) ->
                                        visitor.imap(
                                                command.replace(
                                                        "$", Visitor.literal(filler.text(it))))));
            }
            all.add(
                    new Shape(
                            "pop3: " + filler + " in a command",
                            50_000,
                            (visitor, it) -> visitor.pop3("TOP " + filler.text(it))));
            all.add(
                    new Shape(
                            "lmtp: " + filler + " in an address",
                            4_000,
                            (visitor, it) ->
                                    visitor.lmtp(
                                            "MAIL FROM:<>\r\nRCPT TO:<"
                                                    + filler.text(it)
                                                    + "@example.org>")));
            all.add(
                    new Shape(
                            "sieve: " + filler + " in a name",
                            100_000,
                            (visitor, it) ->
                                    visitor.sieve(
                                            "GETSCRIPT " + Visitor.literal(filler.text(it)))));
            for (String use :
                    List.of(
                            "fileinto $;",
                            "redirect $;",
                            "vacation :from $ \"a\";",
                            "if header :regex \"to\" $ {}",
                            "notify $;")) {
                all.add(
                        script(
                                filler + " in " + use,
                                100_000,
                                it ->
                                        use.replace(
                                                "$", "text:\r\n" + filler.text(it) + "\r\n.\r\n")));
            }
        }
        all.addAll(fetches());
        all.addAll(items());
        all.addAll(series());
        all.addAll(folders());
        all.addAll(scripts());
        return all;
    }

    static String joined(int count, String separator, IntFunction<String> item) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(item)
                .collect(Collectors.joining(separator));
    }

    /** A command on one message, where both grow. */
    private static Shape on(
            String name, int size, IntFunction<String> message, IntFunction<String> command) {
        return new Shape(
                "imap: " + name,
                size,
                (visitor, it) -> MessageShapes.deliver(visitor, message.apply(it)),
                (visitor, it) -> visitor.imap(command.apply(it)));
    }

    static String encoded(String line, int lines) {
        return MessageShapes.body(
                "application/octet-stream\r\nContent-Transfer-Encoding: base64",
                (line + "\r\n").repeat(lines));
    }

    private static String fetch(int items, IntFunction<String> item) {
        return "FETCH 1 (" + joined(items, " ", item) + ")";
    }

    private static List<Shape> fetches() {
        return List.of(
                on(
                        "ranges of a decoded part",
                        2_000,
                        it -> encoded(LINE, 30 * it),
                        it -> fetch(it, at -> "BINARY.PEEK[1]<" + 1_500 * (it - at) + ".1>")),
                on(
                        "ranges of a part without content",
                        2_000,
                        it -> encoded("*".repeat(76), 30 * it),
                        it -> fetch(it, at -> "BINARY.PEEK[1]<" + at + ".1>")),
                on(
                        "sizes of a decoded part",
                        2_000,
                        it -> encoded(LINE, 30 * it),
                        it -> fetch(it, _ -> "BINARY.SIZE[1]")),
                on(
                        "ranges of a message",
                        2_000,
                        it -> encoded(LINE, 30 * it),
                        it -> fetch(it, at -> "BODY.PEEK[]<" + 1_500 * at + ".1>")),
                on(
                        "parts as items",
                        3_000,
                        it -> MessageShapes.parts("\r\nA line of plain text", 3 * it),
                        it -> fetch(it, at -> "BODY.PEEK[" + 3 * at + "]")),
                on(
                        "selections of fields",
                        1_500,
                        it -> ("X-A: " + LINE + "\r\n").repeat(6 * it) + SMALL,
                        it -> fetch(it, at -> "BODY.PEEK[HEADER.FIELDS (X" + at + ")]")),
                on(
                        "names of fields",
                        9_000,
                        it -> "X-A: b\r\n".repeat(it) + SMALL,
                        it ->
                                "FETCH 1 BODY.PEEK[HEADER.FIELDS ("
                                        + joined(it, " ", at -> "X" + at)
                                        + ")]"));
    }

    private static List<Shape> items() {
        return List.of(
                on(
                        "numbers of a set",
                        10_000,
                        _ -> SMALL,
                        it ->
                                "UID FETCH "
                                        + joined(it, ",", at -> Integer.toString(2 * (it - at) + 1))
                                        + " FLAGS"),
                on(
                        "keywords",
                        9_000,
                        _ -> SMALL,
                        it -> "STORE 1 -FLAGS (" + joined(it, " ", at -> "k" + at) + ")"),
                on(
                        "search terms",
                        900,
                        it -> MessageShapes.body("text/plain", "a ".repeat(100 * it)),
                        it -> "SEARCH " + joined(it, " ", at -> "NOT BODY \"a a b" + at + "\"")),
                on(
                        "fuzzy words",
                        9_000,
                        _ -> SMALL,
                        it -> "SEARCH FUZZY TEXT \"" + joined(it, " ", at -> "w" + at) + "\""),
                on(
                        "nested keys",
                        10_000,
                        _ -> SMALL,
                        it -> "SEARCH " + "(".repeat(it) + "ALL" + ")".repeat(it)),
                on(
                        "alternatives",
                        900,
                        _ -> SMALL,
                        it -> "SEARCH " + joined(it, " ", at -> "OR SUBJECT w" + at) + " ALL"),
                on(
                        "sort keys",
                        9_000,
                        _ -> SMALL,
                        it -> "SORT (" + "FROM ".repeat(it) + "DATE) UTF-8 ALL"),
                on(
                        "messages of one APPEND",
                        200,
                        _ -> SMALL,
                        it -> "APPEND INBOX " + joined(it, " ", _ -> Visitor.literal(SMALL))));
    }

    private static List<Shape> series() {
        return List.of(
                new Shape(
                        "imap: a decoded part in pieces",
                        100,
                        (visitor, it) -> MessageShapes.deliver(visitor, encoded(LINE, 1_200 * it)),
                        CommandShapes::fetchPieces),
                new Shape(
                        "pop3: commands",
                        2_000,
                        (visitor, it) -> MessageShapes.deliver(visitor, encoded(LINE, 30 * it)),
                        (visitor, it) -> visitor.pop3(joined(it / 10, "\r\n", _ -> "TOP 1 1"))),
                new Shape(
                        "lmtp: recipients",
                        900,
                        (visitor, it) ->
                                visitor.lmtp(
                                        "MAIL FROM:<>\r\n"
                                                + joined(
                                                        it,
                                                        "\r\n",
                                                        at ->
                                                                "RCPT TO:<ada+"
                                                                        + at
                                                                        + "@example.org>"))));
    }

    private static void fetchPieces(Visitor visitor, int count) throws IOException {
        for (int piece = 0; piece < count; piece++) {
            visitor.imap("FETCH 1 BINARY.PEEK[1]<" + piece * 65_536 + ".65536>");
        }
    }

    /** Each size has a tree of its own, which the three shapes share. */
    private static List<Shape> folders() {
        Shape.Step create = (visitor, it) -> forEach(it, visitor, "CREATE f" + it + "/$");
        return List.of(
                new Shape(
                        "imap: folders, each listed",
                        2_000,
                        create,
                        (visitor, it) -> forEach(it, visitor, "LIST \"\" f" + it + "/$")),
                new Shape(
                        "imap: folders, each searched for children",
                        2_000,
                        create,
                        (visitor, it) -> forEach(it, visitor, "LIST \"\" f" + it + "/$/%")),
                new Shape(
                        "imap: folders and patterns",
                        2_000,
                        create,
                        (visitor, it) ->
                                visitor.imap(
                                        "LIST \"\" ("
                                                + joined(it / 20, " ", at -> "*/*x" + at)
                                                + ") RETURN (STATUS (MESSAGES))")),
                new Shape(
                        "imap: rights",
                        90,
                        (visitor, it) -> forEach(it, visitor, "SETACL INBOX user$@example.org lr"),
                        (visitor, _) -> visitor.imap("GETACL INBOX")));
    }

    private static void forEach(int count, Visitor visitor, String command) throws IOException {
        for (int number = 0; number < count; number++) {
            visitor.imap(command.replace("$", Integer.toString(number)));
        }
    }

    private static List<Shape> scripts() {
        return List.of(
                script("commands", 10_000, it -> "keep;\r\n".repeat(it)),
                script("nested blocks", 10_000, it -> "if true {".repeat(it) + "}".repeat(it)),
                script("nested tests", 10_000, it -> "if " + "not ".repeat(it) + "true {}"),
                script(
                        "strings of a list",
                        10_000,
                        it ->
                                "if header :is \"to\" ["
                                        + joined(it, ",", at -> "\"a" + at + "\"")
                                        + "] {}"),
                script("variables", 20_000, it -> "fileinto \"" + "${a".repeat(it) + "\";"),
                script("comments", 50_000, it -> "/*" + "*".repeat(it)));
    }

    private static Shape script(String name, int size, IntFunction<String> text) {
        String required =
                "require [\"fileinto\", \"vacation\", \"regex\", \"enotify\", \"variables\"];\r\n";
        return new Shape(
                "sieve: " + name,
                size,
                (visitor, it) ->
                        visitor.sieve("CHECKSCRIPT " + Visitor.literal(required + text.apply(it))));
    }
}
