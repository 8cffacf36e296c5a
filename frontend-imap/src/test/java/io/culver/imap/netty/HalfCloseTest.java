package io.culver.imap.netty;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.imap.host.CulverHost;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients that send all their commands and close their sending side, such as {@code printf … | nc
 * -N}.
 */
class HalfCloseTest {
    private static final CulverHost HOST = new CulverHost(Optional.empty());

    @AfterAll
    static void stop() {
        HOST.close();
    }

    @BeforeEach
    void newAccount() {
        HOST.newAccount();
    }

    /** Returns the tagged responses until the server closes the connection. */
    private static List<String> answers(String commands) throws IOException {
        try (var socket = new Socket(HOST.address().getAddress(), HOST.address().getPort())) {
            socket.getOutputStream().write(commands.getBytes(US_ASCII));
            socket.shutdownOutput();
            String all = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            return Stream.of(all.split("\r\n"))
                    .filter(line -> line.matches("\\w+ (OK|NO|BAD) .*"))
                    .map(line -> line.split(" ", 3))
                    .map(words -> words[0] + " " + words[1])
                    .toList();
        }
    }

    private static String login() {
        return "a LOGIN " + HOST.login() + " \"" + CulverHost.PASSWORD + "\"\n";
    }

    @Test
    void answersEveryCompleteCommand() throws IOException {
        assertEquals(
                List.of("a OK", "b OK", "c OK", "d OK", "e OK"),
                answers(
                        login()
                                + "b SELECT INBOX\n"
                                + "c APPEND INBOX {4}\nx: y\n"
                                + "d SEARCH TEXT y\n"
                                + "e LOGOUT\n"));
    }

    /** More commands than the input queue holds, without LOGOUT. */
    @Test
    void answersManyCommands() throws IOException {
        String commands =
                IntStream.range(0, 500)
                        .mapToObj(i -> "n" + i + " NOOP\r\n")
                        .collect(Collectors.joining());
        List<String> answers = answers(login() + commands);
        assertEquals(501, answers.size());
        assertEquals("n499 OK", answers.getLast());
    }

    /** More data than the network buffers hold. */
    @Test
    @Tag("slow")
    void sendsLargeResponses() throws IOException {
        String message = "x".repeat(9_000_000);
        String commands =
                login()
                        + "b APPEND INBOX {%s}\n%s\n".formatted(message.length(), message)
                        + "c SELECT INBOX\n"
                        + "d FETCH 1,1 BODY.PEEK[]\n"
                        + "e FETCH 1 BODY.PEEK[]\n";
        assertEquals(List.of("a OK", "b OK", "c OK", "d OK", "e OK"), answers(commands));
    }

    @Test
    void ignoresAnIncompleteCommand() throws IOException {
        assertEquals(List.of("a OK", "b OK"), answers(login() + "b NOOP\nc CREATE half"));
        assertEquals(List.of("a OK"), answers(login() + "b APPEND INBOX {100+}\nx: y"));
        assertEquals(
                List.of("a OK", "b OK"), answers(login() + "b STATUS INBOX (MESSAGES)\nc LIST {3"));
    }
}
