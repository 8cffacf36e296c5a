package io.culver.standalone.whole;

import static io.culver.standalone.whole.PostfixPage.subjects;
import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mime.SenderFields;
import io.culver.model.LoginName;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.sieve.ActivateScript;
import io.culver.node.admin.sieve.PutScript;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Postfix;
import io.culver.testkit.net.SmtpSink;
import io.culver.testkit.net.TrustAll;
import io.culver.testkit.proof.Proof;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.InternetHeaders;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Culver with a real Postfix. */
@Execution(ExecutionMode.CONCURRENT)
class PostfixIT {
    private static final int MESSAGES = 20;

    @TempDir private Path folder;

    private PostfixPage page;

    @BeforeEach
    void prepare() throws IOException {
        page = new PostfixPage(folder);
    }

    @Test
    void receivesRedirectsAndAnswersMail() throws IOException, InterruptedException {
        try (var outside = new SmtpSink(0, "8BITMIME", "SMTPUTF8");
                Postfix postfix = page.startPostfix(outside);
                CulverServer server =
                        page.startCulver(postfix, Map.of("culver.quota.storage", "1M"))) {
            page.addAccount(PostfixPage.ADA);
            activate(
                    PostfixPage.ADA,
                    """
                    require ["copy", "vacation"];
                    redirect :copy "paweł@example.net";
                    vacation "away";
                    """);
            try (LmtpClient stranger = postfix.connect()) {
                stranger.play(
                        """
                        C: XCLIENT ADDR=192.0.2.1
                        S: 220
                        C: HELO mx.example.com
                        S: 250
                        C: MAIL FROM:<eve@example.com>
                        S: 250
                        C: RCPT TO:<bob@example.net>
                        S: 454 4.7.1 <bob@example.net>: Relay access denied
                        C: RCPT TO:<nobody@example.org>
                        S: 550 5.1.1
                        C: RCPT TO:<ada@example.org>
                        S: 250
                        C: DATA
                        S: 354
                        C: To: ada@example.org
                        C: Subject: news
                        C:
                        C: .
                        S: 250
                        C: MAIL FROM:<eve@example.com> SIZE=2000000
                        S: 250
                        C: RCPT TO:<ada+lists@example.org>
                        S: 452 4.2.2
                        C: RCPT TO:<sales@example.org>
                        S: 250
                        """);
            }

            eventually(() -> outside.accepted().size() == 2);
            assertEquals(1, subjects(server).size());
            assertEquals(
                    Set.of(
                            "MAIL FROM:<ada@example.org> SMTPUTF8 RCPT TO:<paweł@example.net>",
                            "MAIL FROM:<> RCPT TO:<eve@example.com>"),
                    outside.accepted().stream()
                            .map(mail -> mail.mail() + " " + mail.rcpt())
                            .collect(Collectors.toSet()));
        }
    }

    /** The private networks leave Postfix's address out, until Culver is restarted. */
    @Test
    @Proof
    void outsideThePrivateNetworksForwardsWaitAndNoLoginIsOffered()
            throws IOException, InterruptedException {
        try (var outside = new SmtpSink(0);
                Postfix postfix = page.startPostfix(outside)) {
            try (CulverServer _ =
                            page.startCulver(
                                    postfix, Map.of("culver.private-networks", "127.0.0.2"));
                    LmtpClient stranger = postfix.connect()) {
                page.addAccount(PostfixPage.ADA);
                activate(PostfixPage.ADA, "redirect \"bob@example.net\";");
                stranger.play(
                        "C: MAIL FROM:<eve@example.com>\nS: 250\nC: RCPT TO:<ada@example.org>\nS: 250");
                stranger.play("C: DATA\nS: 354\nC: Subject: news\nC:\nC: .\nS: 250");

                eventually(() -> !postfix.logged("status=deferred").isEmpty());
                assertEquals(List.of(), outside.accepted());
                String replies = greetSubmissionPort();
                assertFalse(replies.contains("AUTH") || replies.contains("\n5"), replies);
            }
            try (CulverServer _ = page.startCulver(postfix, Map.of())) {
                eventually(() -> outside.accepted().size() == 1);
                eventually(() -> greetSubmissionPort().contains("AUTH"));
            }
        }
    }

    /** All that Postfix replies, until it closes the connection. */
    private String greetSubmissionPort() throws IOException {
        var replies = new StringBuilder();
        try (Socket client = TrustAll.socketFactory().createSocket("127.0.0.1", page.submissions)) {
            var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                replies.append('\n').append(line);
                if (line.startsWith("220 ") || line.startsWith("250 ")) {
                    String next = line.startsWith("220 ") ? "EHLO client.example.org" : "QUIT";
                    client.getOutputStream().write((next + "\r\n").getBytes(UTF_8));
                }
            }
        } catch (SSLException | SocketException _) {
            // Postfix ends its process without a word if it cannot check logins.
        }
        return replies.toString();
    }

    /** The second parser is that of Jakarta Mail. */
    @Test
    void noScriptSendsInAColleaguesName()
            throws IOException, InterruptedException, MessagingException {
        try (var outside = new SmtpSink(0, "8BITMIME");
                Postfix postfix = page.startPostfix(outside);
                CulverServer _ = page.startCulver(postfix, Map.of())) {
            List.of(PostfixPage.ADA, "eve@example.org").forEach(page::addAccount);
            activate(
                    "eve@example.org",
                    """
                    require ["vacation", "enotify", "editheader"];
                    vacation :from "Ada <ada@example.org>" :mime text:
                    Sender : ada@example.org
                    Resent-From: ada@example.org

                    Away
                    .
                    ;
                    notify :from "ada@example.org" "mailto:a@example.net";
                    deleteheader "From";
                    redirect "b@example.net";
                    addheader "From" "(\\") ada@example.org (\\") <eve@example.org>";
                    redirect "c@example.net";
                    addheader "Sender" "ada";
                    redirect "d@example.net";
                    """);
            try (LmtpClient stranger = postfix.connect()) {
                stranger.play("C: XCLIENT ADDR=192.0.2.1\nS: 220\nC: HELO mx.example.com\nS: 250");
                byte[] message =
                        "From: eve@example.org\r\nTo: eve@example.org\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII);
                assertTrue(stranger.deliver("eve@example.org", message).startsWith("250"));
            }
            eventually(() -> outside.accepted().size() == 5);
            for (SmtpSink.Mail mail : outside.accepted()) {
                var header =
                        new InternetHeaders(
                                new ByteArrayInputStream(
                                        mail.text().getBytes(StandardCharsets.UTF_8)));
                String senders =
                        SenderFields.NAMES.stream()
                                .map(it -> header.getHeader(it, ","))
                                .filter(Objects::nonNull)
                                .collect(Collectors.joining(","));
                assertEquals(
                        List.of("eve@example.org"),
                        Stream.of(InternetAddress.parseHeader(senders, false))
                                .map(InternetAddress::getAddress)
                                .toList(),
                        mail::text);
                assertFalse(mail.text().contains("ada@"), mail::text);
            }
        }
    }

    /** The filters of Ada and Bob send the mail back to the group, and Cy has no room. */
    @Test
    void expandsAGroupAndStoresTheMailOfASuspendedDomain()
            throws IOException, InterruptedException {
        try (var outside = new SmtpSink(0, "8BITMIME");
                Postfix postfix = page.startPostfix(outside);
                CulverServer server = page.startCulver(postfix, Map.of())) {
            List.of(PostfixPage.ADA, "bob@example.org", "cy@example.org").forEach(page::addAccount);
            run("domain add example.org");
            run("account quota cy@example.org --storage 1");
            run("group add office ada@example.org bob@example.org cy@example.org");
            run("group address add office info@example.org");
            for (String user : List.of(PostfixPage.ADA, "bob@example.org")) {
                activate(user, "redirect \"info@example.org\";");
            }
            run("domain suspend example.org");
            sendAsStranger(postfix, "info@example.org", "invoice");
            eventually(() -> postfix.logged("status=sent").size() == 2);
            run("domain resume example.org");
            assertEquals(List.of("invoice"), subjects(server));

            sendAsStranger(postfix, "info@example.org", "order");
            eventually(() -> postfix.logged("status=sent").size() == 2 + 6);
            run("account quota cy@example.org --storage 1M");
            eventually(() -> postfix.logged("status=sent").size() == 3 + 9 && postfix.isIdle());
            assertEquals(2, subjects(server).stream().filter("order"::equals).count());
            assertEquals(List.of(), postfix.logged("status=bounced"));
        }
    }

    private static void sendAsStranger(Postfix postfix, String to, String subject)
            throws IOException {
        try (LmtpClient stranger = postfix.connect()) {
            stranger.play("C: XCLIENT ADDR=192.0.2.1\nS: 220\nC: HELO mx.example.com\nS: 250");
            byte[] message =
                    ("Subject: " + subject + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
            assertTrue(stranger.deliver(to, message).startsWith("250"));
        }
    }

    /** The sink stands for the next server, which refuses the forward. */
    @Test
    void theBounceOfAForwardReachesTheUserAndNeverLoops() throws IOException, InterruptedException {
        try (var outside = new SmtpSink(0, "8BITMIME");
                Postfix postfix = page.startPostfix(outside);
                CulverServer server = page.startCulver(postfix, Map.of())) {
            outside.reply("RCPT", () -> "550 5.1.1 Unknown");
            try (LmtpClient stranger = postfix.connect()) {
                stranger.play(
                        """
                        C: XCLIENT ADDR=192.0.2.1
                        S: 220
                        C: HELO mx.example.com
                        S: 250
                        C: MAIL FROM:<eve@example.com>
                        S: 250
                        C: RCPT TO:<ada@example.org>
                        S: 451
                        C: RSET
                        S: 250
                        """);
                page.addAccount(PostfixPage.ADA);
                activate(PostfixPage.ADA, "redirect \"gone@example.net\";");
                byte[] message =
                        "From: eve@example.com\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
                assertTrue(stranger.deliver(PostfixPage.ADA, message).startsWith("250"));
            }
            eventually(() -> postfix.logged("status=sent").size() == 2 && postfix.isIdle());
            assertEquals(
                    List.of("Undelivered Mail Returned to Sender", "Your mail filter failed"),
                    subjects(server));
            assertEquals(1, postfix.logged("status=bounced").size());

            // The message and its bounce each go round once, and then stay.
            page.addAccount("bob@example.org");
            activate(PostfixPage.ADA, "redirect \"bob@example.org\";");
            activate(
                    "bob@example.org",
                    "redirect \"ada@example.org\"; redirect \"gone@example.net\";");
            sendAsStranger(postfix, PostfixPage.ADA, "round");
            eventually(() -> postfix.logged("status=sent").size() == 2 + 6 && postfix.isIdle());
            assertEquals(1, subjects(server).stream().filter("round"::equals).count());
            assertEquals(2, postfix.logged("status=bounced").size());
        }
    }

    private void run(String command) {
        Stream<String> words =
                Stream.concat(
                        Stream.of(command.split(" ", -1)), Stream.of("--data=" + page.data()));
        assertEquals(0, Culver.run(words.toArray(String[]::new)), command);
    }

    private void activate(String login, String script) {
        try (var client = AdministrationClient.open(folder.resolve("culver"))) {
            var operations = new OperationsClient(client.channel());
            var user = new LoginName(login);
            var name = new ScriptName("main");
            operations.run(new PutScript(user, name, new ScriptText(script), Optional.empty()));
            operations.run(new ActivateScript(user, name, Optional.empty()));
        }
    }

    /** Over TLS, and also what came while Culver was stopped. */
    @Test
    void deliversEachMessageOnce() throws IOException, InterruptedException {
        try (var postfix =
                new Postfix(Files.createDirectory(folder.resolve("postfix")), page.lmtp)) {
            try (CulverServer server = page.startCulver(postfix, Map.of())) {
                page.addAccount(PostfixPage.ADA);
                send(postfix, "early");
                eventually(() -> postfix.logged("status=sent").size() == MESSAGES);
                assertEquals(MESSAGES, subjects(server).size());
            }
            send(postfix, "late");
            eventually(() -> !postfix.logged("status=deferred").isEmpty());
            try (CulverServer server = page.startCulver(postfix, Map.of())) {
                eventually(() -> postfix.logged("status=sent").size() == 2 * MESSAGES);
                List<String> subjects = subjects(server);
                assertEquals(2 * MESSAGES, subjects.size());
                assertEquals(2 * MESSAGES, subjects.stream().distinct().count());
            }
            assertEquals(List.of(), postfix.logged("status=bounced"));
            assertFalse(postfix.logged("TLS connection established").isEmpty());
            assertFalse(postfix.logged("removed").isEmpty());
        }
    }

    private static void send(Postfix postfix, String subject) throws IOException {
        try (LmtpClient client = postfix.connect()) {
            for (int i = 0; i < MESSAGES; i++) {
                client.play(
                        """
                        C: MAIL FROM:<ada@example.org>
                        S: 250
                        C: RCPT TO:<ada@example.org>
                        S: 250
                        C: DATA
                        S: 354
                        C: Subject: %s %s
                        C:
                        C: .
                        S: 250
                        """
                                .formatted(subject, i));
            }
        }
    }
}
