package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.proto.search.v1.AdvanceRequest;
import io.culver.proto.search.v1.AdvanceResponse;
import io.culver.proto.search.v1.QueryRequest;
import io.culver.proto.search.v1.QueryResponse;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A command that fails because of a bug causes a log line in each service. Every line has the
 * account, the session, and the operation ID that the client received.
 */
@Tag("slow")
class LogLinesTest {
    private static final Pattern REFERENCE = Pattern.compile("reference (([0-9a-f]+)-\\d+)");

    private static final byte[] MAIL =
            "Subject: x\r\n\r\nsea-weed\r\n".getBytes(StandardCharsets.US_ASCII);

    @TempDir private Path data;
    private final LoggedLines text = new LoggedLines("TEXT");
    private final LoggedLines json = new LoggedLines("JSON");
    private Server search;

    @BeforeEach
    void start() throws IOException {
        search =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .addService(new InvalidSearch())
                        .build()
                        .start();
        text.listen();
        json.listen();
    }

    @AfterEach
    void stop() {
        text.leave();
        json.leave();
        search.shutdownNow();
    }

    @Test
    void linesOfAllServicesNameTheOperationThatFailed() throws IOException {
        AccountId account;
        String answer;
        int port = ReservedPort.next();
        try (CulverServer _ = start("mailbox", port);
                AdministrationClient administration = AdministrationClient.open(data);
                CulverServer frontend = start("frontend-imap", port);
                ImapClient client =
                        ImapClient.connect(
                                frontend.frontend().orElseThrow().address().orElseThrow())) {
            account = administration.addAccount(new LoginName("anne"), Secret.of("pass-word"));
            client.read();
            client.login("anne", "pass-word");
            client.append("INBOX", MAIL);
            client.command("SELECT INBOX");
            answer = client.command("SEARCH BODY sea-weed").tagged().text();
        }
        Matcher reference = REFERENCE.matcher(answer);
        assertTrue(reference.find(), answer);
        Map<String, String> facts =
                Map.of(
                        "account", account.toString(),
                        "session", reference.group(2),
                        "operation", reference.group(1));
        for (String message :
                List.of("gRPC call failed unexpectedly", "Command failed unexpectedly")) {
            String line = text.with(message);
            facts.forEach((key, value) ->
                    assertTrue(line.contains(" " + key + "=\"" + value + "\""), line));
            String object = json.with(message);
            facts.forEach((key, value) ->
                    assertTrue(object.contains("\"" + key + "\":\"" + value + "\""), object));
        }
        String login = text.with("Login succeeded");
        assertEquals(1, Pattern.compile(" account=").matcher(login).results().count(), login);
        assertEquals(List.of(), text.containing("pass-word", "sea-weed"));
        assertEquals(List.of(), json.containing("pass-word", "sea-weed"));
    }

    @Test
    void theStartNamesTheStoreOnlyOfProcessesThatUseIt() throws IOException {
        int port = ReservedPort.next();
        try (CulverServer mailbox = start("mailbox", port);
                CulverServer frontend = start("frontend-imap", port)) {
            mailbox.logStart();
            frontend.logStart();
        }
        List<String> starts = text.containing("Culver has started");
        assertTrue(
                starts.getFirst().contains("role=\"mailbox\" store=\"memory\""), starts::toString);
        assertTrue(starts.getLast().contains("role=\"frontend-imap\" data="), starts::toString);
    }

    private CulverServer start(String role, int port) throws IOException {
        Map<String, Object> all = new HashMap<>();
        all.put("culver.role", role);
        all.put("culver.warm-up", false);
        all.put("culver.store", "memory");
        all.put("culver.data", data.toString());
        all.put("culver.imap.port", 0);
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.mailbox.port", port);
        all.put("culver.mailbox.target", "127.0.0.1:" + port);
        all.put("culver.search.target", "127.0.0.1:" + search.getPort());
        return CulverServer.start(Settings.of(all));
    }

    /** A search service that returns empty responses, which are invalid. */
    private static final class InvalidSearch extends SearchGrpc.SearchImplBase {
        @Override
        public void query(QueryRequest request, StreamObserver<QueryResponse> response) {
            response.onNext(QueryResponse.getDefaultInstance());
            response.onCompleted();
        }

        @Override
        public void advance(AdvanceRequest request, StreamObserver<AdvanceResponse> response) {
            response.onNext(AdvanceResponse.getDefaultInstance());
            response.onCompleted();
        }
    }
}
