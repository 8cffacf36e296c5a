package io.culver.node.feature.spam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DataSize;
import io.culver.model.Network;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.testkit.net.FakeRspamd;
import io.culver.testkit.net.FakeRspamd.Reply;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests to Rspamd's controller, and what its answers mean. */
class RspamdTest {
    private static final String MESSAGE = "Subject: caf\u00e9\r\n\r\nText\r\n";

    private final FakeRspamd server = new FakeRspamd();
    private PrivateNetworks networks = PrivateNetworks.loopback();
    private String host = "127.0.0.1";
    private String password = "q1";
    private Duration timeout = Duration.ofMinutes(1);

    @BeforeEach
    void start() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private SpamFilter.Outcome learn(Verdict verdict) throws IOException {
        try (var rspamd =
                new Rspamd(
                        URI.create(
                                "http://%s:%s/rspamd/".formatted(host, server.address().getPort())),
                        () -> password,
                        timeout,
                        networks)) {
            var message = new ByteArrayInputStream(MESSAGE.getBytes(StandardCharsets.ISO_8859_1));
            return rspamd.learn(verdict, "a-M1", new DataSize(MESSAGE.length()), message);
        }
    }

    @Test
    void sendsTheMessageWithItsIdAndThePassword() throws IOException {
        learn(Verdict.SPAM);
        password = "";
        learn(Verdict.HAM);

        assertEquals(
                List.of(
                        new FakeRspamd.Call("/rspamd/learnspam", "a-M1", "q1", MESSAGE),
                        new FakeRspamd.Call("/rspamd/learnham", "a-M1", "", MESSAGE)),
                server.learned());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    200 | {"success":true}                                            | LEARNED
                    208 | {"error":"<a@b> has been already learned as spam, ignore it"} | LEARNED
                    404 | {"error":"<a@b> has been already learned as spam, ignore it"} | LEARNED
                    204 | ''                                                          | REFUSED
                    422 | {"error":"<a@b> contains less tokens than required"}        | REFUSED
                    413 | ''                                                          | REFUSED
                    """)
    void answersAboutTheMessageAreFinal(int status, String body, SpamFilter.Outcome outcome)
            throws IOException {
        server.answer(_ -> new Reply(status, body));

        assertEquals(outcome, learn(Verdict.SPAM));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    200 | <html>Welcome</html>
                    302 | Moved
                    401 | {"error":"Unauthorized"}
                    404 | {"error":"no classifiers defined"}
                    500 | {"error":"Connection refused"}
                    """)
    void otherAnswersAreFailures(int status, String body) {
        server.answer(_ -> new Reply(status, body));

        String text = assertThrows(IOException.class, () -> learn(Verdict.SPAM)).toString();

        assertTrue(text.endsWith("responds " + status + " " + body.replace('"', '\'')), text);
    }

    /** The JDK's server cannot send this. */
    @Test
    void aRefusalIsUnderstoodThoughItHasABody() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var rspamd =
                        new Rspamd(
                                URI.create("http://127.0.0.1:" + socket.getLocalPort()),
                                () -> "",
                                timeout,
                                networks)) {
            Thread.startVirtualThread(() -> {
                try (Socket client = socket.accept()) {
                    var in =
                            new BufferedReader(
                                    new InputStreamReader(
                                            client.getInputStream(), StandardCharsets.US_ASCII));
                    var _ = in.lines().filter("last"::equals).findFirst();
                    String response =
                            "HTTP/1.1 204 too few tokens\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}";
                    client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            var message = new ByteArrayInputStream("last\n".getBytes(StandardCharsets.US_ASCII));

            assertEquals(
                    SpamFilter.Outcome.REFUSED,
                    rspamd.learn(Verdict.SPAM, "a-M1", new DataSize(5), message));
        }
    }

    @Test
    void failsIfTheServerHangsTalksTooMuchOrIsAway() {
        server.answer(
                _ -> new Reply(200, Reply.LEARNED.body() + " ".repeat(SpamLimits.ANSWER_OCTETS)));
        assertThrows(IOException.class, () -> learn(Verdict.SPAM));
        server.answer(_ -> Reply.HANG);
        timeout = Duration.ofMillis(100);
        assertThrows(IOException.class, () -> learn(Verdict.SPAM));
        server.close();
        assertThrows(IOException.class, () -> learn(Verdict.SPAM));
    }

    @Test
    void sendsNothingToANameWhoseAddressIsNotPrivate() throws IOException {
        networks = PrivateNetworks.only(List.of(Network.parse("127.0.0.2")));
        host = "localhost";

        String text = assertThrows(IOException.class, () -> learn(Verdict.SPAM)).toString();

        assertTrue(text.contains("culver.private-networks, or use https"), text);
        assertEquals(0, server.count());
        networks = PrivateNetworks.only(List.of(Network.parse("127.0.0.1")));
        assertEquals(SpamFilter.Outcome.LEARNED, learn(Verdict.SPAM));
    }

    @Test
    void aPasswordThatCannotBeSentIsNotShown() {
        password = "secret\nline";

        assertFalse(
                assertThrows(IOException.class, () -> learn(Verdict.SPAM))
                        .toString()
                        .contains("secret"));
    }
}
