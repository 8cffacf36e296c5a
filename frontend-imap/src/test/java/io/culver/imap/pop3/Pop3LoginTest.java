package io.culver.imap.pop3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.culver.imap.host.CulverHost;
import io.culver.imap.host.ScratchCertificate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.testkit.net.Pop3Client;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The AUTHORIZATION state of POP3. RFC 1939 §4, RFC 2595 §4, RFC 5034 */
class Pop3LoginTest {
    @TempDir private static Path folder;
    private static CulverHost host;
    private static InetSocketAddress plain;
    private static InetSocketAddress tls;

    @BeforeAll
    static void start() throws Exception {
        host = new CulverHost(Optional.of(ScratchCertificate.in(folder)));
        plain = host.servePop3(false, Pop3Test.STANDARD);
        tls = host.servePop3(true, Pop3Test.STANDARD);
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    @BeforeEach
    void addAccount() {
        host.newAccount();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static List<String> logins(Pop3Client client) throws IOException {
        return client.lines("CAPA").stream().filter(it -> it.matches("STLS|USER|SASL.*")).toList();
    }

    @Test
    void takesPasswordsOnlyAfterStls() throws IOException {
        try (Pop3Client client = Pop3Client.connect(plain)) {
            assertEquals(
                    List.of(
                            "TOP",
                            "UIDL",
                            "RESP-CODES",
                            "AUTH-RESP-CODE",
                            "PIPELINING",
                            "EXPIRE NEVER",
                            "UTF8 USER",
                            "IMPLEMENTATION Culver",
                            "STLS"),
                    client.lines("CAPA"));
            client.play(
                    "C: USER ada\nS: -ERR [AUTH] TLS is required\nC: AUTH PLAIN\nS: -ERR [AUTH] TLS");
            client.send("STLS", "USER injected");
            client.play("S: +OK");
            client.encrypt();

            List<String> offered = logins(client);
            assertLinesMatch(
                    List.of("USER", "SASL LOGIN OAUTHBEARER PLAIN SCRAM-SHA-256 .*XOAUTH2"),
                    offered);
            client.play("C: PASS x\nS: -ERR Send USER first\nC: UTF8\nS: +OK\nC: STLS\nS: -ERR");
            client.logIn(host.login(), CulverHost.PASSWORD).play("C: STAT\nS: +OK 0 0");
            assertEquals(offered, logins(client));
            assertEquals(List.of(), client.lines("UIDL"));
        }
    }

    @Test
    void authWithoutAnArgumentListsTheMechanisms() throws IOException {
        try (Pop3Client client = Pop3Client.connect(plain)) {
            assertEquals(List.of(), client.lines("AUTH"));
        }
        try (Pop3Client client = Pop3Client.connectTls(tls)) {
            for (String command : List.of("AUTH", "AUTH ")) {
                assertEquals(
                        logins(client).getLast(),
                        "SASL " + String.join(" ", client.lines(command)));
            }
            client.logIn(host.login(), CulverHost.PASSWORD).play("C: AUTH\nS: -ERR");
        }
    }

    @Test
    void logsInBySasl() throws IOException {
        String secret = base64("\0" + host.login() + "\0" + CulverHost.PASSWORD);
        for (String exchange :
                List.of(
                        "C: AUTH PLAIN " + secret,
                        "C: AUTH plain\nS: + \nC: *\nS: -ERR\nC: AUTH CRAM-MD5\nS: -ERR\nC: AUTH PLAIN\nS: + \nC: "
                                + secret,
                        "C: AUTH LOGIN\nS: + \nC: %s\nS: + \nC: %s"
                                .formatted(base64(host.login()), base64(CulverHost.PASSWORD)))) {
            try (Pop3Client client = Pop3Client.connectTls(tls)) {
                client.play(exchange + "\nS: +OK\nC: STAT\nS: +OK 0 0");
            }
        }
    }

    @Test
    void aPasswordIsAllOfItsLine() throws IOException {
        for (String password :
                List.of(" zwei  W\u00f6rter ", "\"a\" {3}", "(".repeat(40) + "{1+}")) {
            host.setPassword(password);
            try (Pop3Client client = Pop3Client.connectTls(tls)) {
                client.logIn(host.login(), password).play("C: STAT\nS: +OK 0 0");
            }
        }
    }

    @Test
    void closesAfterThreeWrongPasswords() throws IOException {
        int before = host.logins("failed");
        try (Pop3Client client = Pop3Client.connectTls(tls)) {
            client.play("C: STAT\nS: -ERR");
            client.play(
                    "C: USER nobody\nS: +OK\nC: PASS x\nS: -ERR [AUTH] \n".repeat(3)
                            + "S: (closed)");
        }
        assertEquals(before + 3, host.logins("failed"));
    }

    /** Programs must not take this for an empty mailbox, nor for a wrong password. */
    @Test
    void refusesTheLoginIfTheMailboxCannotBeOpened() throws IOException {
        try (Pop3Client client = Pop3Client.connectTls(tls)) {
            host.node()
                    .refuse(
                            MailboxesGrpc.getOpenMethod(),
                            new MailException(MailError.CORRUPTION, "damaged"));
            client.play(
                    "C: USER %s\nS: +OK\nC: PASS %s\nS: -ERR [SYS/TEMP]\nC: STAT\nS: -ERR"
                            .formatted(host.login(), CulverHost.PASSWORD));
            host.node().refuse(MailboxesGrpc.getOpenMethod(), Status.OK);
            client.logIn(host.login(), CulverHost.PASSWORD).play("C: STAT\nS: +OK 0 0");
        }
    }

    @Test
    void refusesOtherProtocols() throws IOException {
        try (Pop3Client client = Pop3Client.connect(plain)) {
            client.play("C: GET / HTTP/1.1\nS: -ERR This is a POP3 server\nS: (closed)");
        }
    }
}
