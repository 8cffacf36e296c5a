package io.culver.imap.extension.catenate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.UploadConfig;
import io.culver.model.DataSize;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.testkit.imap.ResponseLine;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Large assembled messages. RFC 4469; rules I13, I15 */
class CatenateTest {

    private static final DataSize LIMIT = DataSize.ofMebibytes(4);

    private static final String TEXT = "Subject: new\r\n\r\n" + "new text\r\n".repeat(150_000);

    private static final String STORED = "Subject: old\r\n\r\n" + "old\r\n".repeat(200_000);

    private static Response catenate(ImapClient client, String urls) {
        return client.command(
                "APPEND INBOX CATENATE (TEXT {" + TEXT.length() + "+}\r\n" + TEXT + urls + ")");
    }

    @Test
    void containTheirParts() {
        try (var host = new CulverHost(new UploadConfig(LIMIT, true))) {
            host.newAccount();
            try (ImapClient client = loggedIn(host)) {
                client.append("INBOX", STORED.getBytes(StandardCharsets.US_ASCII)).orThrow();
                String url = " URL /INBOX/;UID=1";

                catenate(client, url + url).orThrow();
                Response tooBig = catenate(client, url + url + url);

                assertTrue(tooBig.status().startsWith("NO [TOOBIG] "), tooBig.status());
                client.command("SELECT INBOX").orThrow();
                assertEquals(TEXT + STORED + STORED, fetch(client));
            }
        }
    }

    /** Rule B14. */
    @Test
    void holdUpNobodyWhileTheirTextsAreAwaited() {
        String large = "a APPEND INBOX CATENATE (TEXT {50000000}";
        try (var host = new CulverHost(Optional.empty())) {
            host.newAccount();
            try (ImapClient first = loggedIn(host);
                    ImapClient second = loggedIn(host)) {
                for (ImapClient client : List.of(first, second)) {
                    client.sendLine(large);
                    assertTrue(client.read().isContinuation());
                    client.sendLine("Subject: x");
                }
            }
            try (ImapClient third = loggedIn(host)) {
                String status = third.command("STATUS INBOX (MESSAGES)").orThrow().toString();
                assertTrue(status.contains("(MESSAGES 0)"), status);
            }
        }
    }

    @Test
    void haveLimitedTextsHoweverLargeAMessageMayBe() {
        try (var host = new CulverHost(new UploadConfig(FrontendLimits.MESSAGE_MAX, true))) {
            host.newAccount();
            try (ImapClient client = loggedIn(host)) {
                int octets = FrontendLimits.CATENATED_TEXTS + 1;

                String status =
                        client.command("APPEND INBOX CATENATE (TEXT {" + octets + "}").status();

                assertTrue(status.startsWith("NO [TOOBIG] "), status);
            }
        }
    }

    private static ImapClient loggedIn(CulverHost host) {
        ImapClient client = host.connect();
        client.read();
        host.login(client);
        return client;
    }

    private static String fetch(ImapClient client) {
        return client.command("FETCH 2 BODY.PEEK[]").orThrow().untagged().stream()
                .filter(line -> line.startsWith("* 2 FETCH"))
                .map(ResponseLine::literal)
                .map(octets -> new String(octets, StandardCharsets.US_ASCII))
                .findFirst()
                .orElseThrow();
    }
}
