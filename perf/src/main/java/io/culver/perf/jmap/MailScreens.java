package io.culver.perf.jmap;

import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The requests of a mail program for one server's INBOX. Each result is checked. */
final class MailScreens {
    private static final int THREADS = 20;
    private static final int MARKED = 500;
    private static final int NEW = 3;
    private static final String LISTED =
            ", properties: ['threadId', 'mailboxIds', 'keywords', 'from', 'subject', 'receivedAt', 'size', 'preview', 'hasAttachment']";
    private static final String NEWEST =
            "sort: [{property: 'receivedAt', isAscending: false}], collapseThreads: true, ";
    private final JmapClient jmap;
    private final ImapClient imap;
    private final String inbox;
    private final List<String> marked;
    private final List<String> words;
    private int round;

    MailScreens(JmapClient jmap, ImapClient imap, List<String> words) throws IOException {
        this.jmap = jmap;
        this.imap = imap;
        this.words = words;
        inbox =
                "filter: {inMailbox: "
                        + jmap.require("Mailbox/query filter: {role: 'inbox'}")
                                .getFirst()
                                .at("/ids/0")
                        + "}";
        marked =
                jmap.require(
                                "Email/query sort: [{property: 'receivedAt'}], position: 100, limit: "
                                        + MARKED)
                        .getFirst()
                        .path("ids")
                        .valueStream()
                        .map(JsonNode::toString)
                        .toList();
        imap.command("SELECT INBOX").orThrow();
    }

    /** By the names of the rows. */
    Map<String, Double> round() throws IOException {
        Map<String, Double> millis = new LinkedHashMap<>();
        round++;
        List<JsonNode> screen =
                jmap.require(
                        "Mailbox/get ids: null",
                        "Email/query "
                                + NEWEST
                                + inbox
                                + ", calculateTotal: true, limit: "
                                + THREADS,
                        "Email/get " + JmapClient.idsOf(1, "Email/query", "/ids") + LISTED,
                        "Thread/get " + JmapClient.idsOf(2, "Email/get", "/list/*/threadId"));
        millis.put("first screen", checked(screen.get(2).path("list"), THREADS));
        millis.put("resync, nothing new", checked(resync(screen).get(4).path("list"), 0));
        for (int i = 0; i < NEW; i++) {
            imap.append(
                            "INBOX",
                            "From: a@example.org\r\nMessage-ID: <%1$s@example.org>\r\nSubject: %1$s\r\n\r\nNew mail.\r\n"
                                    .formatted(round + "." + i)
                                    .getBytes(StandardCharsets.US_ASCII))
                    .orThrow();
        }
        imap.command("STORE 1:2 " + (round % 2 == 1 ? "+" : "-") + "FLAGS.SILENT (\\Flagged)")
                .orThrow();
        millis.put("resync, five changes", checked(resync(screen).get(4).path("list"), NEW));
        // The new mail goes again, so that each first screen shows real messages.
        jmap.require(
                "Email/changes sinceState: " + screen.get(2).path("state"),
                "Email/set "
                        + JmapClient.idsOf(0, "Email/changes", "/created")
                                .replace("#ids", "#destroy"));
        millis.put(
                "search",
                checked(
                        jmap.require(
                                        "Email/query "
                                                + NEWEST
                                                + "filter: {text: '"
                                                + words.get(round % words.size())
                                                + "'}, limit: "
                                                + THREADS,
                                        "Email/get "
                                                + JmapClient.idsOf(0, "Email/query", "/ids")
                                                + LISTED)
                                .get(1)
                                .path("list"),
                        THREADS));
        millis.put("marking 500 as read", mark("true"));
        var _ = mark("null");
        return millis;
    }

    private double mark(String value) throws IOException {
        return checked(
                jmap.require(
                                marked.stream()
                                        .map(it -> it + ": {'keywords/$seen': " + value + "}")
                                        .collect(
                                                Collectors.joining(
                                                        ",", "Email/set update: {", "}")))
                        .getFirst()
                        .path("updated"),
                MARKED);
    }

    private List<JsonNode> resync(List<JsonNode> screen) throws IOException {
        return jmap.require(
                "Mailbox/changes sinceState: " + screen.get(0).path("state"),
                "Mailbox/get " + JmapClient.idsOf(0, "Mailbox/changes", "/updated"),
                "Email/queryChanges "
                        + NEWEST
                        + inbox
                        + ", sinceQueryState: "
                        + screen.get(1).path("queryState"),
                "Email/changes sinceState: " + screen.get(2).path("state"),
                "Email/get " + JmapClient.idsOf(3, "Email/changes", "/created") + LISTED,
                "Email/get "
                        + JmapClient.idsOf(3, "Email/changes", "/updated")
                        + ", properties: ['mailboxIds', 'keywords']",
                "Thread/changes sinceState: " + screen.get(3).path("state"));
    }

    private double checked(JsonNode result, int size) {
        if (result.size() != size) {
            throw new IllegalStateException(
                    "round " + round + " has " + result.size() + " results instead of " + size);
        }
        return jmap.millis();
    }
}
