package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.runtime.memory.TransferMemory;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that work on very many messages, and messages with very large parts. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BulkWorkTest {
    private ServedApi api;
    private String root;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        // So that the dates of the test's folder are too many to cache, whatever the heap is.
        api = JmapUser.serve(data, Map.of("culver.mailbox.account-heap-percent", 1));
        root = api.administrator("root", false, false);
    }

    @AfterAll
    void stop() {
        api.close();
    }

    /** Selects INBOX, and fills it with copies of three messages, whose dates descend. */
    private static void fill(ImapClient client, int count) {
        for (int day = 3; day > 0; day--) {
            client.append(
                            "INBOX",
                            "Date: %s Mar 2026 10:00 +0000\r\n\r\n"
                                    .formatted(day)
                                    .getBytes(StandardCharsets.UTF_8))
                    .orThrow();
        }
        client.command("SELECT INBOX").orThrow();
        for (int have = 3; have < count; have *= 2) {
            client.command("UID COPY 1:%s INBOX".formatted(Math.min(have, count - have))).orThrow();
        }
    }

    private static String listed(IntStream uids) {
        return uids.mapToObj(Integer::toString).collect(Collectors.joining(","));
    }

    private static void must(ImapClient client, String command) {
        String status = client.command(command, _ -> {}).text();
        assertTrue(
                status.contains(" OK "), () -> status.substring(0, Math.min(200, status.length())));
    }

    private static String last(ImapClient client, String command) {
        return client.command(command).orThrow().untagged().getLast().text().strip();
    }

    @Test
    void aFolderFullOfGapsIsMarkedCopiedRenamedMovedAndEmptied() {
        try (ImapClient client = api.imap(JmapUser.add(api, root).name())) {
            fill(client, 400_000);
            for (int first = 1; first < 400_000; first += 200_000) {
                int start = first;
                String odd = listed(IntStream.range(0, 100_000).map(it -> start + 2 * it));
                must(client, "UID STORE " + odd + " +FLAGS.SILENT (\\Deleted)");
                must(client, "UID EXPUNGE " + odd);
            }
            must(client, "STORE 1:* +FLAGS.SILENT (\\Seen)");
            must(client, "COPY 1:* Archive");
            must(client, "RENAME INBOX Old");
            must(client, "SELECT Old");
            must(client, "UID MOVE 1:* Trash");
            assertTrue(
                    last(client, "STATUS Trash (MESSAGES UNSEEN)")
                            .endsWith("(MESSAGES 200000 UNSEEN 0)"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longCommandsTakeTurnsAndALongerOneLeavesTheSession(boolean isCompressed) {
        String uids = listed(IntStream.range(0, 100_000).map(it -> 2_000_000_000 + 2 * it));
        long before = TransferMemory.OF_THIS_PROCESS.used();
        try (ImapClient client = api.imap(JmapUser.add(api, root).name())) {
            fill(client, 3);
            if (isCompressed) {
                client.compress();
            }
            String fetch = "UID FETCH 2," + uids + " UID";
            client.sendLine("x " + fetch + "\r\ny " + fetch);
            List<String> responses = new ArrayList<>();
            Stream.of("x", "y")
                    .forEach(tag -> client.readTo(tag, it -> responses.add(it.text().strip())));
            assertEquals(List.of("* 2 FETCH (UID 2)", "* 2 FETCH (UID 2)"), responses);
            assertTrue(
                    client.command("UID FETCH " + uids + "," + uids + " UID")
                            .status()
                            .startsWith("BAD"));
            assertTrue(
                    client.command("SEARCH " + "ALL ".repeat(20_000) + "ALL")
                            .status()
                            .startsWith("BAD"));
            must(client, "UID SEARCH UID " + uids + " SUBJECT {1+}\r\nx");
            eventually(() -> TransferMemory.OF_THIS_PROCESS.used() <= before);
        }
    }

    @Test
    void datesThatDoNotFitTheCacheAreSortedAndOtherKeysNameTheHeap() {
        int count = 3 * (int) (Runtime.getRuntime().maxMemory() / 100 / 2 / 120 / 2);
        try (ImapClient client = api.imap(JmapUser.add(api, root).name())) {
            fill(client, count);
            assertTrue(
                    last(client, "UID SORT RETURN (PARTIAL 1:3) (DATE) UTF-8 ALL")
                            .endsWith("(1:3 3,6,9)"));
            assertTrue(
                    last(client, "UID SORT RETURN (PARTIAL 1:3) (REVERSE DATE) UTF-8 ALL")
                            .endsWith("(1:3 1,4,7)"));
            for (String command :
                    List.of("SORT (SUBJECT) UTF-8 ALL", "THREAD REFERENCES UTF-8 ALL")) {
                String status = client.command(command).status();
                assertTrue(
                        status.matches("NO \\[LIMIT].*needs a heap of about [0-9]+ MiB.*"), status);
            }
        }
    }

    @Test
    void whatPeopleReadIsFoundBehindLargeParts() {
        JmapUser user = JmapUser.add(api, root);
        String table = "1;2026-03-01;7.50\n".repeat(300_000);
        String picture = "AAAA".repeat(2 << 20);
        user.append(
                "INBOX",
                """
                Content-Type: multipart/mixed; boundary=b

                --b
                Content-Type: text/csv; name=orders.csv

                first-order
                %s
                --b
                Content-Type: text/html

                <img src="data:image/png;base64,%s"><p>The printer is jammed.
                --b
                Content-Type: text/plain

                The nightly export.
                --b
                Content-Type: text/csv; name=summary-march.csv

                last-order
                --b--
                """
                        .formatted(table, picture));
        for (String wanted :
                List.of(
                        "first-order",
                        "is jammed",
                        "nightly export",
                        "summary-march",
                        "last-order")) {
            assertEquals(
                    "* SEARCH 1",
                    user.imapResponse("SELECT INBOX", "SEARCH BODY \"" + wanted + "\""),
                    wanted);
        }
    }

    @Test
    void aPastedPictureInThePlainAlternativeHidesNothing() {
        JmapUser user = JmapUser.add(api, root);
        user.append(
                "INBOX",
                """
                Content-Type: multipart/alternative; boundary=b

                --b

                [data:image/png;base64,%1$s] The printer is jammed.
                --b
                Content-Type: text/html

                <img src="data:image/png;base64,%1$s"><p>The printer is jammed.
                --b--
                """
                        .formatted("AAAA".repeat(1 << 20)));
        assertEquals("* SEARCH 1", user.imapResponse("SELECT INBOX", "SEARCH BODY jammed"));
    }

    @Test
    void jmapFindsAndMarksAWordAcrossALineBreak() {
        JmapUser user = JmapUser.add(api, root);
        String text =
                new String(
                        "先日の請求\n書です".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        String id = user.append("INBOX", "Content-Type: text/plain; charset=utf-8\n\n" + text);
        String filter = "filter: {text: '請求書'}";
        assertEquals(List.of(id), JmapUser.texts(user.call("Email/query", filter).get("ids")));
        assertEquals(
                "先日の<mark>請求 書</mark>です",
                user.call("SearchSnippet/get", filter + ", emailIds: ['" + id + "']")
                        .at("/list/0/preview")
                        .asString());
    }

    @Test
    void imapAndJmapFindAndMarkTheLastRowOfAnAttachedTable() {
        JmapUser user = JmapUser.add(api, root);
        String id =
                user.append(
                        "INBOX",
                        "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nAbernathy\n--b\nContent-Type: text/csv; name=a.csv\n\n"
                                + "2026-03-01;Transfer;Example Ltd;120.00\n".repeat(40_000)
                                + "1;Zimmermann\n--b--\n");
        assertEquals(
                "* SEARCH 1",
                user.imapResponse("SELECT INBOX", "SEARCH BODY Zimmermann TEXT Abernathy"));
        assertEquals("* SEARCH", user.imapResponse("SELECT INBOX", "SEARCH NOT BODY Zimmermann"));
        String filter = "filter: {body: 'zimmermann'}";
        assertEquals(List.of(id), JmapUser.texts(user.call("Email/query", filter).get("ids")));
        assertEquals(
                "Ltd;120.00 1;<mark>Zimmermann</mark>",
                user.call("SearchSnippet/get", filter + ", emailIds: ['" + id + "']")
                        .at("/list/0/preview")
                        .asString());
    }
}
