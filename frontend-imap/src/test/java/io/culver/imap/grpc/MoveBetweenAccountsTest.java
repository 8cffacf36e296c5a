package io.culver.imap.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.host.LostResponses.Cut;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.testkit.imap.ImapClient;
import io.grpc.MethodDescriptor;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node is lost at any step of MOVE to a mailbox of another account. The message may be in both
 * mailboxes afterwards, never in neither.
 */
class MoveBetweenAccountsTest {
    private static final byte[] MAIL = "Subject: news\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final CulverHost host = new CulverHost(Optional.empty());
    private String shared;
    private ImapClient client;

    private static List<MethodDescriptor<?, ?>> steps() {
        return List.of(
                MessagesGrpc.getFetchMethod(),
                MessagesGrpc.getReadMethod(),
                MessagesGrpc.getAppendMethod(),
                MessagesGrpc.getStoreMethod(),
                MessagesGrpc.getExpungeMethod());
    }

    private static Stream<Arguments> losses() {
        return steps().stream()
                .flatMap(step -> Stream.of(Cut.values()).map(cut -> Arguments.of(step, cut)));
    }

    @BeforeEach
    void share() {
        host.newAccount();
        shared = "\"Other Users/" + host.login() + "/INBOX\"";
        ImapClient owner = logIn();
        host.newAccount();
        owner.command("SETACL INBOX " + host.login() + " lri").orThrow();
        owner.close();
        client = logIn();
        client.append("INBOX", MAIL).orThrow();
        client.command("SELECT INBOX").orThrow();
    }

    private ImapClient logIn() {
        ImapClient connected = host.connect();
        connected.read();
        host.login(connected);
        return connected;
    }

    @AfterEach
    void stop() {
        client.close();
        host.close();
    }

    @ParameterizedTest
    @MethodSource("steps")
    void continuesIfAnotherNodeTakesOver(MethodDescriptor<?, ?> step) {
        host.node().cuts().cutNext(step, () -> {});
        client.command("MOVE 1 " + shared).orThrow();
        assertEquals(0, count("INBOX"));
        assertEquals(1, count(shared));
    }

    @ParameterizedTest
    @MethodSource("losses")
    @Tag("slow")
    void keepsTheMessageIfNoNodeIsLeft(MethodDescriptor<?, ?> step, Cut cut) {
        host.node().cuts().cut(step, cut);
        try {
            client.command("MOVE 1 " + shared);
        } catch (UncheckedIOException disconnected) { // the outcome of the step is unknown
            client.close();
            client = logIn();
        }
        assertTrue(count("INBOX") + count(shared) >= 1);
    }

    private int count(String mailbox) {
        String status =
                client.command("STATUS " + mailbox + " (MESSAGES)")
                        .orThrow()
                        .untagged()
                        .getLast()
                        .text();
        return Integer.parseInt(status.replaceAll(".*MESSAGES (\\d+).*", "$1"));
    }

    /** After NO, the client would add the message once more. */
    @ParameterizedTest
    @ValueSource(strings = {"MOVE 1 %s", "REPLACE 1 %s {4+}\r\nnews"})
    void neverRefusesWhatTheTargetHas(String command) {
        host.node()
                .refuse(
                        MessagesGrpc.getStoreMethod(),
                        new MailException(MailError.UNAVAILABLE, "busy"));

        client.sendLine("a " + command.formatted(shared));

        assertTrue(client.read().startsWith("* BYE [UNAVAILABLE] Outcome unknown"));
    }
}
