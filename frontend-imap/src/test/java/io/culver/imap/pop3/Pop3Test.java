package io.culver.imap.pop3;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.FrontendLimits;
import io.culver.model.Flag;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.UidlFormat;
import io.culver.model.login.SessionFilter;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.Pop3Client;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sessions of POP3. RFC 1939 */
class Pop3Test {
    static final Pop3Config STANDARD =
            new Pop3Config(UidlFormat.parse("%08Xu%08Xv"), Optional.empty(), false);

    private static CulverHost host;
    private static InetSocketAddress address;
    private ImapClient imap;

    @BeforeAll
    static void start() {
        host = new CulverHost(Optional.empty());
        address = host.servePop3(false, STANDARD);
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    @BeforeEach
    void addAccount() {
        host.newAccount();
        imap = host.connect();
        imap.read();
        host.login(imap);
    }

    @AfterEach
    void logOut() {
        imap.close();
    }

    private static String mail(int number) {
        return String.format(Locale.ROOT, "Subject: %03d\r\n\r\none\r\n.\r\nthree\r\n", number);
    }

    private void append(String message) {
        imap.append("INBOX", message.getBytes(ISO_8859_1)).orThrow();
    }

    private void fill(int count) {
        IntStream.rangeClosed(1, count).forEach(it -> append(mail(it)));
    }

    private String imap(String command) {
        return imap.command(command).orThrow().untagged().stream()
                .map(ResponseLine::text)
                .collect(Collectors.joining("\n"));
    }

    private long status(String item) {
        return Long.parseLong(
                imap("STATUS INBOX (" + item + ")")
                        .replaceAll("(?s).*" + item + " (\\d+).*", "$1"));
    }

    private static int sessions() {
        return host.sessions(new SessionFilter.OfAccount(host.idOf(host.login()))).size();
    }

    private static Pop3Client logIn() throws IOException {
        return logIn(address);
    }

    private static Pop3Client logIn(InetSocketAddress at) throws IOException {
        return Pop3Client.connect(at).logIn(host.login(), CulverHost.PASSWORD);
    }

    private static String text(Pop3Client client, String command) throws IOException {
        client.send(command);
        return new String(client.octets(), ISO_8859_1);
    }

    @Test
    void listsLoadsAndDeletes() throws IOException {
        fill(3);
        try (Pop3Client client = logIn()) {
            client.play(
                    String.format(
                            Locale.ROOT,
                            """
                            C: STAT
                            S: +OK 3 93
                            C: dele 2
                            S: +OK
                            C: LIST
                            S: +OK
                            S: 1 31
                            S: 3 31
                            S: .
                            C: LIST 3
                            S: +OK 3 31
                            C: UIDL 3
                            S: +OK 3 00000003%08x
                            C: RETR 2
                            S: -ERR Message is deleted
                            C: DELE 2
                            S: -ERR Message is deleted
                            C: STAT
                            S: +OK 2 62
                            C: RSET
                            S: +OK
                            C: RETR 2
                            S: +OK 31 octets
                            S: Subject: 002
                            S:
                            S: one
                            S: ..
                            S: three
                            S: .
                            C: DELE 1
                            S: +OK
                            C: NOOP
                            S: +OK
                            C: QUIT
                            S: +OK
                            S: (closed)
                            """,
                            status("UIDVALIDITY")));
        }
        imap("SELECT INBOX");
        assertEquals("* SEARCH 2 3", imap("UID SEARCH UNSEEN RECENT"));
    }

    @Test
    void refusesNonsenseAndContinues() throws IOException {
        fill(1);
        try (Pop3Client client = logIn()) {
            for (String line :
                    List.of(
                            "",
                            "RETR",
                            "RETR 0",
                            "RETR 2",
                            "RETR -1",
                            "RETR 1 1",
                            "RETR 99999999999999999999",
                            "TOP 1",
                            "TOP 1 x",
                            "LIST 1:*",
                            "RETR {1}",
                            "DELE {1+}",
                            "UID RETR 1",
                            "LAST",
                            "USER x",
                            "AUTH PLAIN",
                            "UTF8",
                            "STLS",
                            "RETR \0",
                            "LIST " + "1".repeat(100_000))) {
                assertTrue(client.command(line).startsWith("-ERR "), line);
                assertEquals("+OK 1 31", client.command("STAT"));
            }
        }
    }

    @Test
    void topCountsTheLinesOfTheBody() throws IOException {
        fill(1);
        String line = "x".repeat(98) + "\r\n";
        append("Subject: large\r\n\r\n" + line.repeat(30_000));
        try (Pop3Client client = logIn()) {
            assertEquals("Subject: 001\r\n\r\n", text(client, "TOP 1 0"));
            assertEquals("Subject: 001\r\n\r\none\r\n.\r\n", text(client, "TOP 1 2"));
            assertEquals(mail(1), text(client, "TOP 1 99999999"));
            for (int lines : List.of(0, 1_500, 29_999, 30_000)) {
                assertEquals(
                        "Subject: large\r\n\r\n" + line.repeat(lines),
                        text(client, "TOP 2 " + lines));
            }
        }
    }

    @Test
    void sizesAreThoseOfWhatIsSent() throws IOException {
        List<String> all =
                List.of(
                        mail(1),
                        "S: \u00e9\r\n\r\n\0\u00ff\r\r\n",
                        "S: lf\n\n.\n+OK\r\n",
                        "S: x\r\n\r\n" + ".\r\n".repeat(400_000),
                        mail(5));
        all.forEach(this::append);
        try (Pop3Client client = logIn()) {
            for (int number : List.of(1, 2, 3, 4, 5, 3, 1, 1)) {
                String sent = text(client, "RETR " + number);
                assertEquals(all.get(number - 1), sent);
                assertEquals(
                        "+OK " + number + " " + sent.length(), client.command("LIST " + number));
            }
        }
    }

    @Test
    void showsTheMailboxAsItWasAtTheLogin() throws IOException {
        fill(3);
        try (Pop3Client client = logIn()) {
            List<String> uidls = client.lines("UIDL");
            append(mail(4));
            imap("SELECT INBOX");
            imap("STORE 1:2 +FLAGS (\\Deleted)");
            imap("EXPUNGE");

            assertEquals(uidls, client.lines("UIDL"));
            assertEquals(mail(1), text(client, "RETR 1"));
            client.play("C: DELE 1\nS: +OK\nC: DELE 3\nS: +OK\nC: QUIT\nS: +OK");
        }
        imap("NOOP");
        assertEquals("* SEARCH 4", imap("UID SEARCH ALL"));
    }

    @Test
    void twoProgramsDeleteTheSameMessage() throws IOException {
        fill(2);
        try (Pop3Client one = logIn();
                Pop3Client other = logIn()) {
            one.play("C: DELE 1\nS: +OK\nC: QUIT\nS: +OK");
            other.play("C: DELE 1\nS: +OK\nC: QUIT\nS: +OK");
        }
        assertEquals(1, status("MESSAGES"));
    }

    @Test
    void answersAHundredCommandsAtOnceAndDeletesInOneChange() throws IOException {
        fill(51);
        imap("SELECT INBOX");
        imap("STORE 51 +FLAGS (\\Deleted)");
        long before = status("HIGHESTMODSEQ");
        long reads = host.answered(MessagesGrpc.getReadMethod());
        try (Pop3Client client = Pop3Client.connect(address)) {
            List<String> commands =
                    new ArrayList<>(List.of("USER " + host.login(), "PASS " + CulverHost.PASSWORD));
            IntStream.rangeClosed(1, 50)
                    .forEach(it -> commands.addAll(List.of("RETR " + it, "DELE " + it)));
            commands.add("QUIT");
            client.send(commands.toArray(String[]::new));

            client.play("S: +OK\nS: +OK");
            for (int number = 1; number <= 50; number++) {
                assertEquals(mail(number), new String(client.octets(), ISO_8859_1));
                client.play("S: +OK");
            }
            client.play("S: +OK\nS: (closed)");
        }
        assertEquals(before + 1, status("HIGHESTMODSEQ"));
        assertEquals(1, status("MESSAGES"));
        assertTrue(host.answered(MessagesGrpc.getReadMethod()) - reads <= 4);
    }

    @Test
    void aBrokenConnectionDeletesNothing() throws IOException {
        fill(1);
        append("S: x\r\n\r\n" + ("x".repeat(998) + "\r\n").repeat(30_000));
        var socket = new Socket(address.getAddress(), address.getPort());
        try (Pop3Client client = new Pop3Client(socket).logIn(host.login(), CulverHost.PASSWORD)) {
            client.play("C: DELE 1\nS: +OK\nC: DELE 2\nS: +OK");
            socket.getOutputStream().write("QUIT".getBytes(ISO_8859_1));
            socket.shutdownOutput();
            client.play("S: (closed)");
        }
        try (Pop3Client client = logIn()) {
            client.send("DELE 1", "RETR 2", "DELE 2", "QUIT");
            client.play("S: +OK\nS: +OK 30000008 octets\nS: S: x");
        }
        eventually(() -> sessions() == 1);
        assertEquals(2, status("MESSAGES"));
    }

    @Test
    void keepsAMessageThatCouldNotBeSent() throws IOException {
        fill(2);
        try (Pop3Client client = logIn()) {
            host.node()
                    .refuse(
                            MessagesGrpc.getReadMethod(),
                            new MailException(MailError.CORRUPTION, "damaged"));
            client.send("RETR 1", "DELE 1");
            client.play("S: -ERR [SYS/PERM]\nS: -ERR [SYS/TEMP] Not deleted");
            host.node().refuse(MessagesGrpc.getReadMethod(), Status.OK);
            assertEquals(mail(2), text(client, "RETR 2"));
            client.play("C: DELE 2\nS: +OK\nC: QUIT\nS: +OK");
        }
        imap("SELECT INBOX");
        assertEquals("* SEARCH 1", imap("UID SEARCH ALL"));
    }

    @Test
    void deletesNothingAfterANewUidValidity() throws IOException {
        fill(1);
        try (Pop3Client client = logIn()) {
            client.play("C: DELE 1\nS: +OK");
            host.node().service().mail().settings().renewUidValidity(new LoginName(host.login()));
            client.play(
                    "C: QUIT\nS: -ERR [SYS/TEMP] Deleted messages are not removed\nS: (closed)");
        }
        assertEquals(1, status("MESSAGES"));
    }

    @Test
    void hidesAndMarksMailIfConfigured() throws IOException {
        fill(3);
        InetSocketAddress hiding =
                host.servePop3(
                        false,
                        new Pop3Config(
                                STANDARD.uidls(), Optional.of(Flag.of("$POP3Deleted")), true));
        try (Pop3Client client = logIn(hiding)) {
            var _ = text(client, "RETR 1") + text(client, "RETR 2") + text(client, "TOP 3 0");
            client.play("C: DELE 1\nS: +OK\nC: QUIT\nS: +OK");
        }
        try (Pop3Client client = logIn(hiding)) {
            assertEquals("+OK 2 62", client.command("STAT"));
            assertEquals(mail(2), text(client, "RETR 1"));
        }
        imap("SELECT INBOX");
        assertEquals("* SEARCH 1", imap("SEARCH KEYWORD $POP3Deleted"));
        assertEquals("* SEARCH 1 2", imap("SEARCH SEEN"));
    }

    @Test
    @Tag("slow")
    void showsTheNewestMessagesOfAHugeMailbox() throws IOException {
        fill(1);
        imap("SELECT INBOX");
        for (int count = 1; count <= 2 * FrontendLimits.MAILDROP; count *= 2) {
            imap("COPY 1:* INBOX");
        }
        imap("UNSELECT");
        long all = status("MESSAGES");
        try (Pop3Client client = logIn()) {
            assertEquals("+OK 250000 7750000", client.command("STAT"));
            client.play(
                    String.format(
                            Locale.ROOT,
                            "C: UIDL 1\nS: +OK 1 %08x\nC: UIDL 250000\nS: +OK 250000 %08x",
                            all - FrontendLimits.MAILDROP + 1,
                            all));
            for (int first = 1; first < FrontendLimits.MAILDROP; first += 2_000) {
                client.send(
                        IntStream.iterate(first, it -> it + 2)
                                .limit(1_000)
                                .mapToObj(it -> "DELE " + it)
                                .toArray(String[]::new));
                client.play("S: +OK\n".repeat(1_000));
            }
            client.play("C: QUIT\nS: +OK");
        }
        assertEquals(all - FrontendLimits.MAILDROP / 2, status("MESSAGES"));
    }
}
