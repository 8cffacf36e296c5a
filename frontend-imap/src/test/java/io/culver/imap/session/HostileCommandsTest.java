package io.culver.imap.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.FrontendLimits;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Expensive or invalid commands of a logged-in user. After each test the server must still serve
 * others. RFC 9051 §6
 */
class HostileCommandsTest {
    private static final CulverHost HOST = new CulverHost(Optional.empty());
    private static final byte[] MESSAGE =
            "Subject: s\r\nTo: a@b\r\n\r\ntext".getBytes(StandardCharsets.US_ASCII);

    private ImapClient client;

    @AfterAll
    static void stop() {
        HOST.close();
    }

    @BeforeEach
    void selectThreeMessages() {
        HOST.newAccount();
        client = connect();
        for (int i = 0; i < 3; i++) {
            client.append("INBOX", MESSAGE).orThrow();
        }
        client.command("SELECT INBOX").orThrow();
    }

    private static ImapClient connect() {
        ImapClient client = HOST.connect();
        client.read();
        HOST.login(client);
        return client;
    }

    @AfterEach
    void assertServesOthers() {
        client.close();
        try (ImapClient other = connect()) {
            other.command("SELECT INBOX").orThrow();
            assertEquals(3, other.command("FETCH 1:* BODY.PEEK[]").orThrow().untagged().size());
        }
    }

    @Test
    void refusesALineOf70Kilobytes() {
        client.sendLine("a SEARCH SUBJECT \"" + "x".repeat(70_000) + '"');
        assertEquals("a BAD Line too long", client.read().text());
        client.command("NOOP").orThrow();
    }

    @Test
    void refusesASearchOfManyLiterals() {
        client.sendLine("a SEARCH" + " SUBJECT {1+}\r\nx".repeat(3_000));
        assertTrue(client.readTo("a", line -> {}).startsWith("a NO [LIMIT]"));
        assertTrue(client.command("NOOP").isOk());
    }

    @Test
    void refusesTooDeepOrTooLongSearches() {
        refusesWithLimit("SEARCH " + "NOT ".repeat(5_000) + "ALL");
        refusesWithLimit("SEARCH " + "OR SEEN ".repeat(3_000) + "ALL");
        refusesWithLimit("SEARCH " + "(".repeat(5_000) + "ALL" + ")".repeat(5_000));
        refusesWithLimit("SEARCH " + "ALL ".repeat(15_000) + "ALL");
        refusesWithLimit("SEARCH " + "OR SUBJECT a SUBJECT b ".repeat(2_000) + "ALL");
        assertTrue(client.command("SEARCH " + "ALL ".repeat(999) + "ALL").isOk());
    }

    @Test
    void searchesForAMegabyteOfSpacesInLiterals() {
        String spaces = " ".repeat(4_096);
        String keys = (" TEXT {4096+}\r\n" + spaces).repeat(255);
        client.sendLine("a SEARCH" + keys);
        assertTrue(client.readTo("a", line -> {}).startsWith("a OK"));
    }

    @Test
    void fetchesEachMessageOnceForManyRanges() {
        assertEquals(
                2,
                client.command("UID FETCH " + odd(9_000) + " FLAGS").orThrow().untagged().size());
        String all = "1:*,".repeat(5_000) + "*:1";
        assertEquals(3, client.command("FETCH " + all + " FLAGS").orThrow().untagged().size());
    }

    /** A large set of known UIDs, and one that is too long for a line. */
    @Test
    void resynchronizesWithManyKnownUids() {
        client.command("UNSELECT").orThrow();
        client.command("ENABLE QRESYNC").orThrow();
        String status = client.command("STATUS INBOX (UIDVALIDITY)").untagged().getFirst().text();
        String validity = status.replaceAll("\\D+", "");
        String known = odd(10_000);
        Response all =
                client.command("EXAMINE INBOX (QRESYNC (" + validity + " 1 " + known + "))")
                        .orThrow();
        assertEquals(2, all.untagged().stream().filter(it -> it.text().contains("FETCH")).count());
        Response far =
                client.command(
                        "EXAMINE INBOX (QRESYNC (" + validity + " 1 (1:4294967295 1:4294967295)))");
        assertEquals(
                3,
                far.orThrow().untagged().stream()
                        .filter(it -> it.text().contains("FETCH"))
                        .count());
        client.sendLine("a EXAMINE INBOX (QRESYNC (" + validity + " 1 " + odd(250_000) + "))");
        assertEquals("a BAD Line too long", client.read().text());
        client.command("NOOP").orThrow();
    }

    private static String odd(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> String.valueOf(2 * i + 1))
                .collect(Collectors.joining(","));
    }

    @Test
    void refusesASectionDeeperThanAnyMessage() {
        String section = "1" + ".1".repeat(10_000);
        assertTrue(client.command("FETCH 1 BODY.PEEK[" + section + "]").status().startsWith("BAD"));
    }

    @Test
    void findsAHeaderAmongThousandsOfNames() {
        String names =
                IntStream.range(0, 5_000).mapToObj(i -> "X" + i).collect(Collectors.joining(" "));
        Response found =
                client.command("FETCH 1 BODY.PEEK[HEADER.FIELDS (" + names + " TO)]").orThrow();
        String header =
                new String(found.untagged().getFirst().literal(), StandardCharsets.US_ASCII);
        assertEquals("To: a@b\r\n\r\n", header);
    }

    @Test
    @Tag("slow")
    void answersThousandsOfPipelinedCommandsInOrder() {
        int count = 20_000;
        var _ =
                Thread.ofVirtual()
                        .start(() ->
                                IntStream.range(0, count)
                                        .forEach(i -> client.sendLine("n" + i + " NOOP")));
        for (int i = 0; i < count; i++) {
            String text = client.read().text();
            assertTrue(text.startsWith("n" + i + " OK"), text);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 999_999})
    void storesNothingOfAnInterruptedAppend(int sent) {
        try (ImapClient broken = connect()) {
            broken.sendLine("a APPEND INBOX {1000000}");
            assertTrue(broken.read().isContinuation());
            broken.send("x".repeat(sent).getBytes(StandardCharsets.US_ASCII));
        }
        assertTrue(client.command("NOOP").orThrow().untagged().isEmpty());
    }

    /**
     * The client does not wait for a continuation request, so the server closes the connection
     * instead of reading the message.
     */
    @Test
    void closesTheConnectionForALargeNonSynchronizingLiteral() {
        client.sendLine("a APPEND INBOX {104857601+}");
        assertTrue(client.read().startsWith("* BYE [TOOBIG]"));
    }

    @Test
    void refusesAnAppendWithThousandsOfKeywords() {
        String keywords =
                IntStream.range(0, 8_000).mapToObj(i -> "k" + i).collect(Collectors.joining(" "));
        Response refused = client.append("INBOX (" + keywords + ")", MESSAGE);
        assertTrue(refused.status().startsWith("NO [LIMIT]"), refused::status);
    }

    @Test
    @Tag("slow")
    void limitsTheNumberOfMailboxes() {
        String below = "/x".repeat(30);
        for (int i = 0; i < 322; i++) {
            client.command("CREATE p/" + i + below).orThrow();
        }
        String status = "OK";
        for (int i = 0; status.startsWith("OK"); i++) {
            status = client.command("CREATE q" + i).status();
        }
        assertTrue(status.startsWith("NO [LIMIT]"), status);
        assertEquals(0, list("*%".repeat(200) + "*y*"));
        int mailboxes = list("*");
        assertEquals(10_000, mailboxes);
        refusesWithLimit("RENAME p q0/p"); // the children would be too deep
        client.command("RENAME p r").orThrow();
        assertEquals(0, list("p*"));
        assertEquals(mailboxes, list("*"));
    }

    private int list(String pattern) {
        return client.command("LIST \"\" \"" + pattern + "\"").orThrow().untagged().size();
    }

    /** Rule E7. */
    @Test
    void limitsTheNumberOfKeywords() {
        for (int i = 0; i < 128; i++) {
            Response stored = client.command("STORE 1 +FLAGS.SILENT (k" + i + ")").orThrow();
            String permanent = stored.untagged().getLast().text();
            assertTrue(permanent.contains(" k" + i), permanent);
            assertEquals(i < 127, permanent.contains("\\*"), permanent);
        }
        refusesWithLimit("STORE 1 +FLAGS (k128)");
        refusesWithLimit("STORE 2 FLAGS (k0 new)");
        client.command("STORE 2 +FLAGS (K127)").orThrow();
        String selected = client.command("SELECT INBOX").orThrow().untagged().toString();
        assertTrue(selected.contains("k127)"), selected);
        assertFalse(selected.contains("\\*"), selected);
    }

    @Test
    void closesTheConnectionForAnEndlessLineInIdle() {
        client.sendLine("a IDLE");
        assertTrue(client.read().isContinuation());
        client.send(new byte[FrontendLimits.LINE_WITH_SETS + 2]);
        assertEquals("* BAD Line too long", client.read().text());
        byte[] piece = new byte[64 * 1024];
        for (int sent = FrontendLimits.LINE_WITH_SETS;
                sent < FrontendLimits.LINE_SKIPPED;
                sent += piece.length) {
            client.send(piece);
        }
        assertTrue(client.read().startsWith("* BYE [LIMIT]"));
    }

    private void refusesWithLimit(String command) {
        String status = client.command(command).status();
        assertTrue(status.startsWith("NO [LIMIT]"), status);
    }
}
