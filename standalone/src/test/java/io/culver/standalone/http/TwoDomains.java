package io.culver.standalone.http;

import io.culver.standalone.http.ServedApi.Answer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Two domains that are tied together in every way. All that belongs to the other one has {@link
 * #MARK} in its name, and nothing of the own one has.
 */
final class TwoDomains implements AutoCloseable {
    static final String MARK = "zebra";
    static final String OWN = "own.example";
    static final String OTHER = "zebra.example";
    static final String ADA = "ada@" + OWN;
    static final String BOB = "bob@" + OWN;
    static final String ZED = "zebra-zed@" + OTHER;

    /** An alias of {@link #ZED}. */
    static final String ALIAS_IN_OWN = "zed@" + OWN;

    /** An alias of {@link #ADA}. */
    static final String ALIAS_IN_OTHER = "ada@" + OTHER;

    static final String DELETED = "gone@" + OTHER;

    /** The account of an administrator of all domains, and one that acts for all users. */
    static final List<String> MIGHTY = List.of("chief@" + OWN, "master@" + OWN);

    /** The subject of Ada's messages. */
    static final String SUBJECT = "confidential";

    final ServedApi api;
    final String root;
    final String otherSession;
    final long otherTask;
    final long ownTask;

    /** The row in which the user of the other domain has deleted a message of Ada's. */
    final String row;

    /** A moment at which all mail was there. */
    final Instant then;

    private final ImapClient zed;
    private int scratches;

    TwoDomains(Path data, Map<String, Object> store) throws IOException {
        Map<String, Object> keys = new HashMap<>(store);
        keys.put("culver.warm-up", false);
        keys.put("culver.console.address", "https://mail.example");
        api = new ServedApi(data, keys);
        root = api.administrator("root", false, false);
        String neighbour = api.administrator("zebra-panel", false, false, OWN + ".org", OTHER);
        as("domain add", "domain", OWN);
        as("domain add", "domain", OTHER, "displayName", "zebra Ltd");
        Stream.concat(Stream.of(ADA, BOB, ZED, DELETED), MIGHTY.stream()).forEach(this::add);
        api.administrator(MIGHTY.getFirst(), false, false);
        as("account acts-for-others", "account", MIGHTY.getLast(), "setting", "on");
        as("account alias", "account", ZED, "alias", ALIAS_IN_OWN);
        as("account alias", "account", ADA, "alias", ALIAS_IN_OTHER);
        as("account alias", "account", DELETED, "alias", "gone@" + OWN);
        as("account delete", "account", DELETED);
        as("receiver add", "name", "zebra-hook", "domain", OTHER);
        as("receiver add", "name", "hook", "domain", OWN);
        for (String group : List.of("staff@" + OWN, "herd@" + OTHER)) {
            as("group add", "group", group, "user", ADA);
            as("group add", "group", group, "user", ZED);
        }
        zed = api.imap(ZED);
        then = exchangeMail();
        row = as("timeline show", "account", ADA).at("/rows/0/id").asString();
        as("account person", "account", ZED, "person", "Zebra Zed");
        as("domain brand", "domain", OTHER, "name", "zebra Mail");
        otherSession = as("session list", "account", ZED).at("/sessions/0/id").asString();
        Answer task = api.call(neighbour, "account verify", "account", add("idle@" + OTHER));
        otherTask = task.json().get("task").asLong();
        api.awaited(neighbour, task).ok();
        ownTask = api.call(root, "account verify", "account", ADA).json().get("task").asLong();
    }

    private Instant exchangeMail() {
        zed.command("ID (\"name\" \"zebra-mail\")").orThrow();
        zed.command("CREATE zebra-folder").orThrow();
        zed.command("SETACL zebra-folder " + ADA + " lrswite").orThrow();
        try (ImapClient ada = api.imap(ADA)) {
            ada.command("SETACL INBOX " + ZED + " lrswite").orThrow();
            ada.command("SETACL INBOX $herd@" + OTHER + " lr").orThrow();
            for (int i = 0; i < 2; i++) {
                ada.append(
                                "INBOX",
                                ("From: "
                                                + SUBJECT
                                                + "@example.org\r\nSubject: "
                                                + SUBJECT
                                                + "\r\nMessage-ID: <1@a>\r\n\r\n")
                                        .getBytes(StandardCharsets.UTF_8))
                        .orThrow();
            }
        }
        Instant complete = Instant.now();
        zed.command("SELECT \"Other Users/" + ADA + "/INBOX\"").orThrow();
        zed.command("STORE 1 +FLAGS (\\Deleted)").orThrow();
        zed.command("EXPUNGE").orThrow();
        zed.command("SELECT INBOX").orThrow();
        return complete;
    }

    private String add(String name) {
        as("account add", "account", name, "hash", ServedApi.HASH);
        return name;
    }

    private JsonNode as(String command, Object... arguments) {
        return api.call(root, command, arguments).ok();
    }

    /** The key of a new file with one message. */
    String upload() {
        var mbox =
                HttpRequest.BodyPublishers.ofString(
                        "From a Thu Jan  1 00:00:00 2026\nSubject: a\n\ntext\n\n");
        return api.send(api.request(root, "/api/v1/file/upload?name=mbox").POST(mbox))
                .ok()
                .get("file")
                .asString();
    }

    /** A new account of the own domain, for a call that may rename or delete it. */
    String scratch() {
        String name = add("scratch-" + ++scratches + "@" + OWN);
        as("account alias", "account", name, "alias", "scratch-" + scratches + "@" + OTHER);
        return name;
    }

    /** What the routes show of an account. */
    List<String> state(String account) {
        return Stream.of(
                        "account show",
                        "account history",
                        "account app-password list",
                        "mailbox list",
                        "mailbox shares",
                        "sieve list",
                        "filter list")
                .map(command ->
                        api.call(root, command, "account", account)
                                .body()
                                .replaceAll(",\"lastLogin\":\"[^\"]*\"", ""))
                .toList();
    }

    /** All that the routes show of the other domain, and of the mighty accounts. */
    List<String> otherState() {
        List<String> state = new ArrayList<>();
        Stream.concat(Stream.of(ZED), MIGHTY.stream()).forEach(it -> state.addAll(state(it)));
        state.add(as("account list", "domain", OTHER).toString());
        state.add(as("domain show", "domain", OTHER).toString());
        state.add(as("group list", "group", "herd@" + OTHER).toString());
        state.add(
                as("receiver show", "name", "zebra-hook", "domain", OTHER)
                        .findValue("name")
                        .toString());
        state.add(as("task show", "task", otherTask).toString());
        state.add(as("session list", "account", ZED).at("/sessions/0/id").toString());
        api.imap(ZED).close();
        return state;
    }

    @Override
    public void close() {
        zed.close();
        api.close();
    }
}
