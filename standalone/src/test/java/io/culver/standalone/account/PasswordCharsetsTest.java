package io.culver.standalone.account;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.server.CulverServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A program sends its password in ISO 8859-1. It works with each kind of login, however it was
 * stored.
 */
@Tag("slow")
class PasswordCharsetsTest {
    private static final String PASSWORD = "Gr\u00FC\u00DFe-24";

    private static String reply(InetSocketAddress server, String request, String tag)
            throws IOException {
        try (var socket = new Socket(server.getAddress(), server.getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            return new BufferedReader(
                            new InputStreamReader(
                                    socket.getInputStream(), StandardCharsets.ISO_8859_1))
                    .lines()
                    .filter(it -> it.startsWith(tag))
                    .skip(tag.isEmpty() ? 2 : 0)
                    .findFirst()
                    .orElseThrow();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
    void worksAtEveryDoor(String hashed, @TempDir Path data) throws Exception {
        String hash =
                "{SHA256}"
                        + Base64.getEncoder()
                                .encodeToString(
                                        MessageDigest.getInstance("SHA-256")
                                                .digest(
                                                        PASSWORD.getBytes(
                                                                Charset.forName(hashed))));
        try (CulverServer server =
                Commands.serve(
                        data,
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.pop3.enabled",
                                true,
                                "culver.pop3.port",
                                0))) {
            List.of("login", "plain", "pass")
                    .forEach(it ->
                            Commands.run(
                                    0, "account", "add", it, "--hash=" + hash, "--data=" + data));
            InetSocketAddress imap = server.frontend().orElseThrow().address().orElseThrow();
            String plain =
                    Base64.getEncoder()
                            .encodeToString(
                                    ("\0plain\0" + PASSWORD).getBytes(StandardCharsets.ISO_8859_1));
            for (int i = 0; i < 2; i++) { // the first login replaces the hash
                assertTrue(
                        reply(imap, "a LOGIN login {8+}\r\n" + PASSWORD + "\r\n", "a ")
                                .startsWith("a OK"));
                assertTrue(
                        reply(imap, "a AUTHENTICATE PLAIN " + plain + "\r\n", "a ")
                                .startsWith("a OK"));
                assertTrue(
                        reply(
                                        server.pop3().orElseThrow().address(),
                                        "USER pass\r\nPASS " + PASSWORD + "\r\n",
                                        "")
                                .startsWith("+OK"));
            }
        }
    }
}
