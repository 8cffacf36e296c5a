package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.imap.limits.FrontendLimits;
import io.culver.runtime.Parallel;
import io.culver.search.extract.SandboxTrial;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/**
 * Searches wait while their index is built. Here it needs a worker for a document, as after an
 * upgrade, and no worker of this process can start until the test allows it.
 */
@Tag("slow")
@Isolated("holds back the workers of all servers")
@Timeout(300)
class HeldIndexTest {
    private static final String DOCUMENT =
            "Subject: a\nContent-Type: application/rtf\n\n{\\rtf1\\ansi\\pard harbour\\par}\n";

    private final CountDownLatch released = new CountDownLatch(1);
    private ServedApi api;
    private JmapUser ada;

    /** Each test needs a server that has no worker yet, and whose users have their limits. */
    @BeforeEach
    void start(@TempDir Path data) throws IOException, InterruptedException {
        api = JmapUser.serve(data, Map.of("culver.limits.trusted-networks", "127.0.0.2"));
        ada = JmapUser.add(api, api.administrator("root", false, false));
        holdWorkers();
    }

    private void holdWorkers() throws InterruptedException {
        var held = new CountDownLatch(1);
        var _ =
                Parallel.begin(
                        Parallel.NEW_THREADS,
                        () -> {
                            synchronized (SandboxTrial.OF_THIS_PROCESS) {
                                held.countDown();
                                released.await();
                                return true;
                            }
                        });
        held.await();
    }

    @AfterEach
    void stop() {
        released.countDown();
        api.close();
    }

    @Test
    void moreSearchesThanTheUserHasTurnsWaitUntilTheIndexIsReady() {
        String email = ada.append("INBOX", DOCUMENT);
        List<String> commands =
                List.of(
                        "SEARCH BODY harbour",
                        "SEARCH FUZZY BODY harbour",
                        "SORT (DATE) UTF-8 BODY harbour",
                        "ESEARCH IN (personal) RETURN (COUNT) BODY harbour");
        long before = refusedCalls();
        List<Future<String>> imap = commands.stream().map(this::begin).toList();
        Future<JsonNode> jmap =
                Parallel.begin(
                        Parallel.NEW_THREADS,
                        () -> ada.call("Email/query", "filter: {body: 'harbour'}"));
        assertEquals(2 * FrontendLimits.SEARCHES_PER_USER, commands.size());

        eventually(() -> refusedCalls() - before >= 2L * (commands.size() + 1));
        assertEquals("* SEARCH 1", answer("SEARCH ALL"));
        assertFalse(Stream.concat(imap.stream(), Stream.of(jmap)).anyMatch(Future::isDone));
        assertEquals(0, count("rpc_seconds", "result", "UNAVAILABLE"), "no alert fires");
        released.countDown();

        assertEquals(List.of(email), JmapUser.texts(Parallel.await(jmap).path("ids")));
        for (Future<String> search : imap) {
            String answer = Parallel.await(search);
            assertEquals(" 1", answer.substring(answer.lastIndexOf(' ')), answer);
        }
    }

    @Test
    void aRequestStopsWaitingWhenItsClientHasGone() throws IOException {
        var _ = ada.append("INBOX", DOCUMENT);
        long refused = refusedCalls();
        long ended = count("culver_http_seconds", "part", "jmap");
        String call =
                "['Email/query', {accountId: '%s', filter: {body: 'harbour'}}, 'a']"
                        .formatted(ada.account());
        String body =
                JmapUser.json("{%s, methodCalls: [%s]}".formatted(JmapUser.USING, call)).toString();
        String request =
                """
                POST /jmap/api HTTP/1.1\r
                Host: localhost\r
                Authorization: %s\r
                Content-Type: application/json\r
                Content-Length: %s\r
                \r
                %s\
                """
                        .formatted(ada.basic(ada.password()), body.length(), body);
        int port = api.server.jmap().orElseThrow().getPort();

        try (var client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            eventually(() -> refusedCalls() > refused);
            assertEquals(ended, count("culver_http_seconds", "part", "jmap"));
        }

        eventually(() -> count("culver_http_seconds", "part", "jmap") > ended);
    }

    private Future<String> begin(String command) {
        return Parallel.begin(Parallel.NEW_THREADS, () -> answer(command));
    }

    private String answer(String command) {
        try (ImapClient client = api.imap(ada.name())) {
            client.command("EXAMINE INBOX").orThrow();
            List<ResponseLine> lines = client.command(command).orThrow().untagged();
            return lines.getLast().text();
        }
    }

    /** The calls of front ends that have ended without an index. */
    private long refusedCalls() {
        return count("rpc_seconds", "result", "INDEXING");
    }

    private long count(String timer, String label, String value) {
        return api.server.meters().find(timer).tag(label, value).timers().stream()
                .mapToLong(Timer::count)
                .sum();
    }
}
