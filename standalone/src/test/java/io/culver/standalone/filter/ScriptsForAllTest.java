package io.culver.standalone.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator sets scripts for all users, by command and by file. */
@Tag("slow")
class ScriptsForAllTest {
    /** As in the manual. */
    private static final String SPAM =
            """
            require ["fileinto", "mailbox", "special-use"];
            if header :matches "X-Spam-Status" "Yes*" { fileinto :specialuse "\\\\Junk" :create "Junk"; }
            """;

    @TempDir private Path data;
    @TempDir private Path scripts;

    private CulverServer serve(Map<String, Object> more) throws IOException {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("culver.lmtp.enabled", true, "culver.lmtp.port", 0));
        return Commands.serve(data, settings);
    }

    private void addAda() {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "ada");
        }
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(scripts.resolve(name), text).toString();
    }

    private static void deliver(CulverServer server, String field) throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<eve@example.com>\nS: 250\nC: RCPT TO:<ada@example.org>\nS: 250");
            mta.play("C: DATA\nS: 354\nC: " + field + "\nC:\nC: .\nS: 250");
        }
    }

    private static void assertMessages(int count, String mailbox, CulverServer server) {
        try (ImapClient imap = Commands.logIn(server, "ada")) {
            String status =
                    imap.command("STATUS " + mailbox + " (MESSAGES)")
                            .orThrow()
                            .untagged()
                            .getFirst()
                            .text();
            assertTrue(status.contains("MESSAGES " + count + ")"), status);
        }
    }

    @Test
    void storedScriptsApplyAtOnceAndAfterARestart() throws IOException {
        String at = "--data=" + data;
        try (CulverServer server = serve(Map.of())) {
            addAda();
            deliver(server, "X-Spam-Status: Yes");
            Commands.run(0, "sieve", "put-global", "before", file("spam", SPAM), at);
            deliver(server, "X-Spam-Status: Yes");
            deliver(server, "X-Spam-Status: No");
            assertMessages(2, "INBOX", server);
            assertMessages(1, "Junk", server);

            Commands.refuses(
                    "bad: line 1, column 1: redirect needs an address",
                    "sieve",
                    "put-global",
                    "before",
                    file("bad", "redirect;"),
                    at);
            Commands.refuses(
                    "64512 octets",
                    "sieve",
                    "put-global",
                    "before",
                    file("long", "#".repeat(70_000)),
                    at);
            Commands.refuses("no such file", "sieve", "put-global", "after", scripts + "/none", at);
            Commands.refuses("no stored script runs after", "sieve", "get-global", "after", at);
        }
        try (CulverServer server = serve(Map.of())) {
            deliver(server, "X-Spam-Status: Yes");
            assertMessages(2, "Junk", server);
            assertEquals(
                    SPAM.lines().toList(), Commands.run(0, "sieve", "get-global", "before", at));

            Commands.run(0, "sieve", "delete-global", "before", at);
            deliver(server, "X-Spam-Status: Yes");
            assertMessages(3, "INBOX", server);
        }
    }

    @Test
    void filesOfADirectoryRunInTheOrderOfTheirNames() throws IOException {
        String test =
                "require [\"spamtest\", \"virustest\", \"fileinto\", \"mailbox\"]; if %s { fileinto :create \"%s\"; }";
        file("2.sieve", test.formatted("spamtest \"10\"", "Spam"));
        file("1.sieve", test.formatted("virustest \"5\"", "Virus"));
        file("1.svbin", "not a script");
        String after = file("after", test.formatted("true", "Rest"));
        try (CulverServer server =
                serve(
                        Map.of(
                                "culver.sieve.before",
                                scripts.toString(),
                                "culver.sieve.after",
                                after,
                                "culver.sieve.spam-header",
                                "X-Score",
                                "culver.sieve.spam-score-max",
                                6.5,
                                "culver.sieve.virus-header",
                                "X-Virus"))) {
            addAda();
            deliver(server, "X-Score: 6.5\nC: X-Virus: Infected");
            deliver(server, "X-Score: 6.5");
            deliver(server, "X-Score: 6.4");
            for (String mailbox : List.of("Virus", "Spam", "Rest")) {
                assertMessages(1, mailbox, server);
            }
        }
    }

    /** RFC 5260 §4.1 */
    @Test
    void datesAreInTheZoneOfTheProcessUnlessOneIsSet() throws IOException {
        String script =
                file(
                        "zone",
                        """
                        require ["date", "variables", "fileinto", "mailbox"];
                        if currentdate :matches "zone" "*" { set "zone" "${1}"; }
                        if date :matches "date" "hour" "*" { fileinto :create "${zone}h${1}"; }
                        """);
        String noon = "Date: Mon, 5 Jan 2026 12:00:00 +0000";
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        try {
            try (CulverServer server = serve(Map.of("culver.sieve.before", script))) {
                addAda();
                deliver(server, noon);
                assertMessages(1, "+0900h21", server);
            }
            try (CulverServer server =
                    serve(Map.of("culver.sieve.before", script, "culver.sieve.time-zone", "UTC"))) {
                deliver(server, noon);
                assertMessages(1, "+0000h12", server);
            }
        } finally {
            TimeZone.setDefault(before);
        }
    }
}
