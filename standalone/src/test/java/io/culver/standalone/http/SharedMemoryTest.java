package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.memory.TransferMemory;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What slow and silent clients cost others. Each test ends by resetting its connections, after
 * which nothing may be leased.
 */
@Tag("slow")
@Isolated("fills the memory for transfers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SharedMemoryTest {
    private static final String SET = "1,".repeat(40_000);

    private final List<Socket> sockets = new ArrayList<>();
    private ServedApi api;
    private String root;
    private TransferMemory memory;
    private TransferClient others;
    private JmapUser ada;
    private JmapUser eve;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        api = JmapUser.serve(data, Map.of("culver.lmtp.enabled", true, "culver.lmtp.port", 0));
        root = api.administrator("root", false, false);
        memory = TransferMemory.OF_THIS_PROCESS;
    }

    @AfterAll
    void stop() {
        api.close();
    }

    @BeforeEach
    void addUsers() {
        ada = JmapUser.add(api, root);
        eve = JmapUser.add(api, root);
        others = new TransferClient(memory, "others", () -> {});
    }

    @AfterEach
    void reset() throws IOException {
        others.close();
        for (Socket socket : sockets) {
            socket.setSoLinger(true, 0);
            socket.close();
        }
        sockets.clear();
        eventually(() -> memory.used() == 0);
    }

    private static String message(int octets) {
        return "Subject: large\r\n\r\n" + ("x".repeat(98) + "\r\n").repeat(octets / 100);
    }

    /** Sends this, and then neither sends nor reads. */
    private void begin(InetSocketAddress port, String octets) throws IOException {
        var socket = new Socket(port.getAddress(), port.getPort());
        sockets.add(socket);
        socket.getOutputStream().write(octets.getBytes(US_ASCII));
    }

    private void beginImap(JmapUser user, String octets) throws IOException {
        InetSocketAddress port = api.server.frontend().orElseThrow().address().orElseThrow();
        var socket = new Socket(port.getAddress(), port.getPort());
        sockets.add(socket);
        ImapClient client = ImapClient.over(socket);
        client.read();
        client.login(user.name(), ServedApi.PASSWORD).orThrow();
        client.command("SELECT INBOX").orThrow();
        client.send(octets.getBytes(US_ASCII));
    }

    private void beginHttp(JmapUser user, String target, String body) throws IOException {
        begin(
                api.server.jmap().orElseThrow(),
                "%s HTTP/1.1\r\nHost: a\r\nAuthorization: %s\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s"
                        .formatted(
                                target, user.basic(ServedApi.PASSWORD), 2 * body.length(), body));
    }

    /** Eve's unfinished commands take all that requests at work have left. */
    private void fillWithSilentCommands() throws IOException {
        String line = "x UID FETCH " + SET;
        for (int i = 0; i < 20; i++) {
            beginImap(eve, line);
        }
        eventually(() -> memory.used() == 20 * 3L * line.length());
        others.lease().require(memory.limit() - memory.used());
    }

    @Test
    void aSlowDownloadTakesThePlaceOfAnotherUsersSilentCommand() throws IOException {
        byte[] mail = message(12_000_000).getBytes(US_ASCII);
        try (ImapClient phone = api.imap(ada.name())) {
            phone.append("INBOX", mail).orThrow();
            phone.command("SELECT INBOX").orThrow();
            fillWithSilentCommands();
            long before = memory.refusals();

            phone.sendLine("a FETCH 1 BODY.PEEK[]");
            eventually(() -> memory.refusals() > before);

            assertArrayEquals(mail, phone.read().literal());
            assertTrue(phone.read().startsWith("a OK"));
        }
    }

    @Test
    void largeMailArrivesAlsoForTheUserWhoFillsTheMemory() throws IOException {
        fillWithSilentCommands();

        try (var mta = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            mta.greet();
            for (JmapUser user : List.of(ada, eve)) {
                String reply = mta.deliver(user.name(), message(400_000).getBytes(US_ASCII));
                assertTrue(reply.startsWith("250"), reply);
            }
        }
    }

    @Test
    void slowSendersOfLargeRequestsHoldUpNoLargeResponse() throws IOException {
        String text = message(1_600_000);
        String id = ada.append("INBOX", text.replace("\r", ""));
        for (int i = 0; i < 5; i++) {
            beginHttp(JmapUser.add(api, root), "POST /jmap/api", " ".repeat(1_200_000));
        }
        eventually(() -> memory.used() > 5 * 2 * 1_100_000);

        String value =
                ada.email(id, "properties: ['bodyValues'], fetchAllBodyValues: true")
                        .path("bodyValues")
                        .iterator()
                        .next()
                        .path("value")
                        .asString();

        assertEquals(16_000, value.lines().count());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x APPEND INBOX {40000000+}\r\n",
                "x APPEND INBOX CATENATE (TEXT {40000000+}\r\n",
                "x SEARCH BODY {79999+}\r\n",
                "x UID FETCH "
            })
    void aCommandLeasesOnlyWhatHasArrived(String beginning) throws IOException {
        beginImap(eve, beginning + SET);

        eventually(() -> memory.used() >= SET.length());
        assertTrue(memory.used() <= 5L * SET.length(), () -> "octets: " + memory.used());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "APPEND INBOX {80000+}\r\n%s",
                "APPEND INBOX CATENATE (TEXT {80000+}\r\n%s)",
                "UID FETCH %s1 UID"
            })
    void aCommandWithoutMemoryIsRefusedForATimeAndTheSessionContinues(String pattern) {
        String command = pattern.formatted(SET);
        try (ImapClient client = api.imap(ada.name())) {
            client.command("SELECT INBOX").orThrow();
            others.lease().require(memory.limit());

            String refusal = client.command(command).status();
            others.close();

            assertTrue(refusal.startsWith("NO [UNAVAILABLE] "), refusal);
            client.command(command).orThrow();
        }
    }

    @Test
    void unreadResponsesAreLeased() throws IOException {
        String blob = eve.append("INBOX", message(12_000_000).replace("\r", "")).replace('M', 'B');
        eventually(() -> memory.used() == 0);

        beginHttp(eve, "GET " + eve.download(blob).build().uri().getRawPath(), "");
        beginImap(eve, "x UID FETCH " + SET + "1 BODY.PEEK[]\r\n");

        eventually(() -> memory.used() >= 2 * (160 << 10) + 3L * SET.length());
    }

    @Test
    void unfinishedUploadsAndDeliveriesAreLeased() throws IOException {
        String part = message(200_000);
        beginHttp(eve, "POST /jmap/upload/" + eve.account(), part);
        eventually(() -> memory.used() >= 2L * part.length());

        begin(
                api.server.lmtp().orElseThrow().address(),
                "LHLO a\r\nMAIL FROM:<>\r\nRCPT TO:<" + ada.name() + ">\r\nDATA\r\n" + part);

        eventually(() -> memory.used() >= 4L * part.length());
    }
}
