package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two accounts in one server: {@code there} has mail, and {@code here} is to become equal to it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class KeepUidsFixture {
    static final String HERE = "here";
    static final String THERE = "there";
    static final int MESSAGES = 18;

    @TempDir static Path data;
    CulverServer server;

    ImapClient there;
    RewritingProxy proxy;

    @BeforeAll
    void serve() throws IOException {
        Map<String, Object> settings = new HashMap<>(store());
        settings.putAll(credentialKey());
        settings.putAll(
                Map.of(
                        "culver.pop3.enabled",
                        true,
                        "culver.pop3.port",
                        0,
                        "culver.lmtp.enabled",
                        true,
                        "culver.lmtp.port",
                        0,
                        "culver.sieve.enabled",
                        true,
                        "culver.sieve.port",
                        0));
        server = Commands.serve(data, settings);
        add("bob");
    }

    Map<String, Object> credentialKey() {
        return Commands.withCredentialKey();
    }

    /** The settings of a store other than the embedded one. */
    Map<String, Object> store() {
        return Map.of();
    }

    @AfterAll
    void stopServing() {
        server.close();
    }

    @BeforeEach
    void start() throws IOException {
        add(THERE);
        add(HERE);
        proxy = new RewritingProxy(address());
        there = Commands.logIn(server, THERE);
        fill(there, "Work", "Work/&ANw-bersicht 1.0");
    }

    @AfterEach
    void stop() throws IOException {
        there.close();
        proxy.close();
        culver(0, "account", "delete", THERE);
        culver(0, "account", "delete", HERE);
    }

    InetSocketAddress address() {
        return server.frontend().orElseThrow().address().orElseThrow();
    }

    static void add(String name) {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, name);
        }
    }

    /** Fills INBOX and two folders. Each lacks UID 2 and its last UID. */
    static void fill(ImapClient client, String first, String second) {
        for (String name : List.of("INBOX", first, second)) {
            String quoted = ImapClient.quoted(name);
            client.command("CREATE " + quoted);
            client.command("SUBSCRIBE " + quoted).orThrow();
            for (int i = 1; i <= MESSAGES / 3 + 2; i++) {
                append(
                        client,
                        "%s (%s) \"1%s-Jan-2020 10:00:00 +0000\""
                                .formatted(quoted, i % 2 == 0 ? "\\Seen $Work" : "", i),
                        "message " + i);
            }
            client.command("SELECT " + quoted + " (CONDSTORE)").orThrow();
            expunge(client, "2,*");
        }
    }

    static void append(ImapClient client, String arguments, String text) {
        client.append(arguments, message(text)).orThrow();
    }

    static byte[] message(String text) {
        return "Subject: %s\r\n\r\nThe text of %s\r\n"
                .formatted(text, text)
                .getBytes(StandardCharsets.US_ASCII);
    }

    static void expunge(ImapClient client, String uids) {
        client.command("UID STORE " + uids + " +FLAGS (\\Deleted)").orThrow();
        client.command("EXPUNGE").orThrow();
    }

    /** Runs a command on the server, and returns what it prints. */
    static String culver(int exit, String... words) {
        return Commands.output(
                exit,
                Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                        .toArray(String[]::new));
    }

    @CanIgnoreReturnValue
    String follow(int exit, String... options) {
        return followFrom(proxy.port(), exit, options);
    }

    static String followFrom(int port, int exit, String... options) {
        Stream<String> words =
                Stream.of(
                        "import",
                        "--keep-uids",
                        "--from=imap://127.0.0.1:" + port,
                        "--insecure-plaintext",
                        "--user=" + THERE,
                        "--account=" + HERE,
                        "--password=" + Commands.PASSWORD);
        return culver(exit, Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    static String open(int exit) {
        return culver(exit, "account", "open", HERE);
    }

    static void assertHas(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    void assertFollows() {
        try (ImapClient client = ImapClient.connect(address())) {
            client.read();
            assertHas("NO [UNAVAILABLE]", client.login(HERE, Commands.PASSWORD).toString());
        }
    }

    /** Opens the account, and compares it with its source. */
    void assertOpensAs(ImapClient source) {
        assertHas("opened", open(0));
        try (ImapClient here = Commands.logIn(server, HERE)) {
            assertEquals(String.join("\n", view(source)), String.join("\n", view(here)));
        }
        culver(0, "account", "verify", HERE);
    }

    static List<String> lines(ImapClient client, String command) {
        return client.command(command).orThrow().untagged().stream()
                .map(it -> new String(it.octets(), StandardCharsets.ISO_8859_1))
                .toList();
    }

    /** All that programs compare, without what servers may write differently. */
    static List<String> view(ImapClient client) {
        List<String> view = new ArrayList<>();
        client.command("UNSELECT");
        for (String line : lines(client, "LIST \"\" * RETURN (SUBSCRIBED SPECIAL-USE)")) {
            if (line.startsWith("* LIST ")) {
                String name = ImapClient.quoted(find("\\) \".\" \"?(.*?)\"?\\s*$", line));
                String status =
                        lines(
                                        client,
                                        "STATUS "
                                                + name
                                                + " (MESSAGES UIDNEXT UIDVALIDITY HIGHESTMODSEQ)")
                                .getLast();
                view.add(
                        name
                                + find("\\) (\".\")", line)
                                + words(find("\\((.*?)\\)", line))
                                + words(find("\\(([^(]*)\\)\\s*$", status)));
                client.command("EXAMINE " + name).orThrow();
                for (String it :
                        lines(client, "UID FETCH 1:* (FLAGS INTERNALDATE MODSEQ BODY.PEEK[])")) {
                    view.add(
                            String.join(
                                    " ",
                                    name,
                                    find("UID (\\d+)", it),
                                    words(find("FLAGS \\((.*?)\\)", it)),
                                    find("INTERNALDATE \"(.*?)\"", it),
                                    find("MODSEQ \\((\\d+)", it),
                                    find("(?s)BODY\\[] (.*\r\n\r\n.*?\r\n)", it)));
                }
                client.command("UNSELECT").orThrow();
            }
        }
        Collections.sort(view);
        return view;
    }

    private static String words(String list) {
        return Stream.of(list.toLowerCase(Locale.ROOT).split(" "))
                .filter(it -> !it.matches("|\\\\(recent|(un)?marked|has.*)"))
                .sorted()
                .toList()
                .toString();
    }

    static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertTrue(found.find(), () -> pattern + " in " + text);
        return found.group(1);
    }
}
