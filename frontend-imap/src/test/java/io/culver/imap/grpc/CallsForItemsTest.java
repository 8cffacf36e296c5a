package io.culver.imap.grpc;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.host.ReceivedCalls;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.pop3.Pop3Config;
import io.culver.model.UidlFormat;
import io.culver.testkit.AttachedFile;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command makes a call for each of its folders or messages: each would cost a round trip. */
@Tag("slow")
class CallsForItemsTest {
    private static final CulverHost HOST = new CulverHost(Optional.empty());
    private static final ReceivedCalls CALLS = HOST.node().calls();
    private static final String MAIL = " {14+}\r\nSubject: a\r\n\r\n";
    private static final String LIST_STATUS = "LIST \"\" * RETURN (STATUS (MESSAGES UNSEEN))";

    private final List<ImapClient> clients = new ArrayList<>();
    private String team = "";

    /** Its indexing would add calls. */
    @BeforeAll
    static void stopSearch() {
        HOST.stopSearch();
    }

    @AfterEach
    void disconnect() {
        CALLS.declineShortcuts(false);
        clients.forEach(ImapClient::close);
    }

    @AfterAll
    static void stop() {
        HOST.close();
    }

    private ImapClient newUser() {
        HOST.newAccount();
        ImapClient client = HOST.connect();
        clients.add(client);
        client.read();
        HOST.login(client);
        return client;
    }

    /** A user with so many folders and messages. A colleague shares Team, and only shows Board. */
    private ImapClient userWith(int items) {
        ImapClient colleague = newUser();
        String owner = HOST.login();
        ImapClient user = newUser();
        colleague.command("CREATE Board").orThrow();
        colleague.command("SETACL Board " + HOST.login() + " l").orThrow();
        colleague.command("CREATE Team").orThrow();
        colleague.command("SETACL Team " + HOST.login() + " lrswite").orThrow();
        IntStream.range(0, items).forEach(it -> user.command("CREATE F" + it).orThrow());
        user.command("APPEND INBOX" + MAIL.repeat(items)).orThrow();
        team = "\"Other Users/" + owner + "/Team\"";
        user.command("STATUS " + team + " (MESSAGES)").orThrow();
        user.command("SELECT INBOX").orThrow();
        return user;
    }

    private List<String> calls(ImapClient user, String command) {
        return CALLS.during(() -> user.command(command.replace("TEAM", team)).orThrow()).stream()
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                LIST_STATUS,
                "LIST \"\" * RETURN (MYRIGHTS METADATA (/private/comment))",
                "NOTIFY SET STATUS (personal (MessageNew MessageExpunge))",
                "ESEARCH IN (personal) UNSEEN",
                "FETCH 1:* (FLAGS ENVELOPE BODYSTRUCTURE)",
                "FETCH 1:* BODY[]",
                "STORE 1:* +FLAGS (\\Flagged)",
                "SORT (SUBJECT) UTF-8 ALL",
                "MOVE 1:* F0",
                "COPY 1:* TEAM",
                "MOVE 1:* TEAM"
            })
    void aHundredItemsTakeTheCallsOfOne(String command) {
        assertEquals(calls(userWith(1), command), calls(userWith(100), command));
    }

    private List<String> callsOfPop3(InetSocketAddress address, int messages) {
        var _ = userWith(messages);
        return CALLS.during(() -> {
            try (Pop3Client client =
                    Pop3Client.connect(address).logIn(HOST.login(), CulverHost.PASSWORD)) {
                assertEquals(messages, client.lines("LIST").size());
                assertEquals(messages, client.lines("UIDL").size());
                for (int i = 1; i <= messages; i++) {
                    assertEquals(List.of("Subject: a", ""), client.lines("RETR " + i));
                    assertTrue(client.command("DELE " + i).startsWith("+OK"));
                }
                assertTrue(client.command("QUIT").startsWith("+OK"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Its client asks for each message by itself, and five ever larger reads serve a hundred. */
    @Test
    void pop3ReadsAheadAndDeletesAllTogether() {
        InetSocketAddress address =
                HOST.servePop3(
                        false,
                        new Pop3Config(UidlFormat.parse("%08Xu%08Xv"), Optional.empty(), false));
        List<String> calls = callsOfPop3(address, 100);

        assertEquals(callsOfPop3(address, 1), calls.stream().distinct().toList());
        assertEquals(10, calls.size(), calls::toString);
    }

    @Test
    void anUnseenMessageOpensInTwoCalls() {
        ImapClient user = userWith(1);
        String mail = "Subject: a\r\n\r\n" + "a line\r\n".repeat(12_000);
        user.command("APPEND INBOX {" + mail.length() + "+}\r\n" + mail).orThrow();
        assertEquals(List.of("Fetch", "Store"), calls(user, "UID FETCH 2 BODY[]"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[]<0.65536>",
                "[]<100000.65536>",
                "[]<1300000.999999>",
                "[]<9000000.1>",
                "[1]",
                "[2]<131000.131072>",
                "[3]<0.9>"
            })
    void aPartialFetchTakesOneCall(String section) {
        ImapClient user = userWith(1);
        user.append("INBOX", AttachedFile.of(1_000_000)).orThrow();
        String fetch = "UID FETCH 2 BODY.PEEK" + section;

        assertEquals(List.of("Fetch"), calls(user, fetch));
        List<String> lines = lines(user, fetch);
        CALLS.declineShortcuts(true);
        assertEquals(lines(user, fetch), lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1]", "[1]<0.4>", "[2]", "[2]<0.5000>", "[3]"})
    void aSmallDecodedPartOfALargeMessageTakesOneCall(String section) {
        ImapClient user = userWith(1);
        // The second part is just small enough, and the message is not.
        user.append("INBOX", AttachedFile.of(95_700)).orThrow();
        String fetch = "UID FETCH 2 BINARY.PEEK" + section;

        assertEquals(List.of("Fetch"), calls(user, fetch));
        List<String> lines = lines(user, fetch);
        CALLS.declineShortcuts(true);
        assertEquals(lines(user, fetch), lines);
    }

    @Test
    void largeMessagesShareTheCallOfTheOthers() {
        ImapClient user = userWith(1);
        for (int size : List.of(300_000, 1_000, 1_000_000, 400_000)) {
            user.append("INBOX", AttachedFile.of(size)).orThrow();
        }

        assertEquals(List.of("Fetch", "Read"), calls(user, "FETCH 1:* BODY.PEEK[]"));
    }

    @Test
    void statusesBeyondOneCallAreThoseOfSingleCommands() {
        int folders = FrontendLimits.STATUSES + 1;
        ImapClient user = userWith(1);
        IntStream.range(1, folders).forEach(it -> user.command("CREATE F" + it).orThrow());
        List<String> lines = lines(user, LIST_STATUS);
        // With INBOX and Team, but not Board.
        assertEquals(folders + 2, lines.stream().filter(it -> it.startsWith("* STATUS")).count());

        for (String name : List.of("INBOX", "F1", "F" + (folders - 1))) {
            String single = lines(user, "STATUS " + name + " (MESSAGES UNSEEN)").getFirst();
            assertTrue(lines.contains(single), single);
        }
    }

    private static List<String> lines(ImapClient user, String command) {
        return user.command(command).orThrow().untagged().stream().map(it -> it.text()).toList();
    }

    @Test
    void accountsAreReadAtTheSameTime() {
        List<Integer> accounts =
                IntStream.range(0, 3 * FrontendLimits.ACCOUNTS_AT_ONCE).boxed().toList();
        var begun = new CountDownLatch(FrontendLimits.ACCOUNTS_AT_ONCE);
        assertEquals(
                accounts, JoinedAccount.readAtOnce(accounts, it -> afterAll(begun, it)).toList());
    }

    private static int afterAll(CountDownLatch begun, int account) {
        begun.countDown();
        eventually(() -> begun.getCount() == 0);
        return account;
    }
}
