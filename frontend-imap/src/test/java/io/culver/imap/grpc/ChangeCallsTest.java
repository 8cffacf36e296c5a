package io.culver.imap.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.host.ReceivedCalls;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.testkit.imap.ImapClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** STORE, APPEND and EXPUNGE are one call each, with the responses that separate calls give. */
class ChangeCallsTest {
    private static final CulverHost HOST = new CulverHost(Optional.empty());
    private static final ReceivedCalls CALLS = HOST.node().calls();
    private static final String MAIL = " {14+}\r\nSubject: a\r\n\r\n";
    private static final List<String> COMMANDS =
            List.of(
                    "APPEND INBOX ($New)" + MAIL + MAIL,
                    "APPEND Other" + MAIL,
                    "STORE 1:2 +FLAGS (\\Seen)",
                    "STORE 1:2 +FLAGS (\\Seen)",
                    "STORE 1:3 +FLAGS.SILENT (\\Seen $Later)",
                    "STORE 1 +FLAGS.SILENT (\\Seen)",
                    "STORE 2 FLAGS.SILENT (\\Deleted)",
                    "EXPUNGE",
                    "EXPUNGE",
                    "STORE 1:2 (UNCHANGEDSINCE 1) FLAGS.SILENT (\\Draft)",
                    "STORE 1:2 (UNCHANGEDSINCE 9999) FLAGS.SILENT (\\Draft)");

    private final List<ImapClient> clients = new ArrayList<>();

    @AfterEach
    void disconnect() {
        CALLS.declineShortcuts(false);
        clients.forEach(ImapClient::close);
    }

    @AfterAll
    static void stop() {
        HOST.close();
    }

    private ImapClient session() {
        ImapClient client = HOST.connect();
        clients.add(client);
        client.read();
        HOST.login(client);
        return client;
    }

    /** A session of a new account, which has selected its one message. */
    private ImapClient newUser() {
        HOST.newAccount();
        ImapClient client = session();
        assertEquals(List.of("Append"), calls(client, "APPEND INBOX" + MAIL));
        client.command("SELECT INBOX").orThrow();
        return client;
    }

    private static List<String> calls(ImapClient client, String command) {
        return calls(client, command, new ArrayList<>());
    }

    private static List<String> calls(ImapClient client, String command, List<String> lines) {
        return CALLS.during(() -> {
            var response = client.command(command).orThrow();
            response.untagged().forEach(it -> lines.add(it.text()));
            lines.add(response.status().replaceAll("APPENDUID \\d+", "APPENDUID"));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "NOTHING,false",
        "NOTHING,true",
        "CONDSTORE,false",
        "QRESYNC,true",
        "IMAP4rev2,true"
    })
    @Tag("slow")
    void oneCallGivesTheResponsesOfSeparateCalls(String enabled, boolean hasRival) {
        List<String> lines = new ArrayList<>();
        List<String> calls = runAll(enabled, hasRival, lines);
        CALLS.declineShortcuts(true);
        List<String> separateLines = new ArrayList<>();
        List<String> separateCalls = runAll(enabled, hasRival, separateLines);

        assertEquals(COMMANDS.size(), calls.size(), calls::toString);
        assertTrue(separateCalls.containsAll(List.of("Fetch", "Since")));
        assertEquals(separateLines, lines);
    }

    private List<String> runAll(String enabled, boolean hasRival, List<String> lines) {
        ImapClient rival = newUser();
        rival.command("CREATE Other").orThrow();
        ImapClient client = session();
        client.command("ENABLE " + enabled).orThrow();
        client.command("SELECT INBOX").orThrow();
        List<String> calls = new ArrayList<>();
        for (int i = 0; i < COMMANDS.size(); i++) {
            if (hasRival) {
                rival.command("STORE 1 +FLAGS (k" + i + ")").orThrow();
                rival.command("UID EXPUNGE 4:*").orThrow();
                rival.command(i == 0 ? "NOOP" : "APPEND INBOX (\\Deleted)" + MAIL).orThrow();
            }
            calls.addAll(calls(client, COMMANDS.get(i), lines));
        }
        return calls;
    }

    @Test
    void rowsBeyondOneResponseAreFetched() {
        ImapClient client = newUser();
        for (int i = 0; i < 10; i++) {
            client.command("COPY 1:* INBOX").orThrow();
        }
        int most = MailboxLimits.ROWS_PER_RESPONSE;
        List<String> lines = new ArrayList<>();

        assertEquals(List.of("Store"), calls(client, "STORE 1:" + most + " FLAGS (\\Seen)"));
        assertEquals(
                List.of("Store", "Fetch", "Since"),
                calls(client, "STORE 1:" + (most + 1) + " FLAGS (\\Draft)", lines));
        assertEquals(most + 1, lines.stream().filter(it -> it.contains("FETCH")).count());
        assertEquals(List.of("Store"), calls(client, "STORE 1:* FLAGS.SILENT ()"));
    }

    @Test
    void largeChangesAndRowsHaveCallsOfTheirOwnAndKeepTheirRecentMessages() {
        ImapClient client = newUser();
        ImapClient other = session();
        String keywords =
                IntStream.range(0, 80)
                        .mapToObj(it -> "k".repeat(60) + it)
                        .collect(Collectors.joining(" "));
        for (int i = 0; i < 20; i++) {
            other.command("APPEND INBOX (own" + i + " " + keywords + ")" + MAIL).orThrow();
        }
        List<String> lines = new ArrayList<>();

        assertEquals(List.of("Append", "Since"), calls(client, "APPEND INBOX" + MAIL, lines));
        assertTrue(lines.contains("* 22 RECENT"), lines::toString);
        assertEquals(
                List.of("Store", "Fetch", "Since"), calls(client, "STORE 1:* +FLAGS (\\Seen)"));
    }

    @Test
    void aRepeatedCallReportsWhatHappenedMeanwhile() {
        ImapClient client = newUser();
        ImapClient other = session();
        HOST.node()
                .cuts()
                .cutNext(
                        MessagesGrpc.getStoreMethod(),
                        () -> other.command("APPEND INBOX" + MAIL).orThrow());
        List<String> lines = new ArrayList<>();

        assertEquals(
                List.of("Store", "Append", "Store"),
                calls(client, "STORE 1 FLAGS.SILENT (\\Seen)", lines));
        assertEquals(List.of("* 2 EXISTS", "* 2 RECENT", "OK STORE completed"), lines);
    }

    @Test
    void aGuestLearnsOfOtherRightsAndGetsNothingWithoutTheRightToRead() {
        ImapClient owner = newUser();
        String shared = "\"Other Users/" + HOST.login() + "/INBOX\"";
        ImapClient guest = newUser();
        String share = "SETACL INBOX " + HOST.login();
        owner.command(share + " lrswt").orThrow();
        guest.command("SELECT " + shared).orThrow();
        owner.command(share + " lrsw").orThrow();
        List<String> lines = new ArrayList<>();

        assertEquals(List.of("Store"), calls(guest, "STORE 1 +FLAGS (\\Flagged)", lines));
        assertTrue(lines.stream().anyMatch(it -> it.contains("PERMANENTFLAGS")), lines::toString);

        owner.command(share + " lswi").orThrow();
        guest.sendLine("a APPEND " + shared + MAIL);
        assertEquals("* BYE Selected mailbox was deleted or reset", guest.read().text());
    }
}
