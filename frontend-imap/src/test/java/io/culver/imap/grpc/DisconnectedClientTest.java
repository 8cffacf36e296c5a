package io.culver.imap.grpc;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.Timeouts;
import io.culver.proto.search.v1.QueryRequest;
import io.culver.proto.search.v1.QueryResponse;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.testkit.imap.ImapClient;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When a client disconnects, its search and the call to the search service are cancelled at once,
 * not only when the next progress notice is due. Rule J22.
 */
@Tag("slow")
class DisconnectedClientTest {
    private static final int SECONDS = 60;

    /** No progress notice is sent during the test. */
    private static final Timeouts TIMEOUTS =
            new Timeouts(
                    Timeouts.STANDARD.clientHello(),
                    Timeouts.STANDARD.tlsHandshake(),
                    Timeouts.STANDARD.login(),
                    Timeouts.STANDARD.autologout(),
                    Timeouts.STANDARD.heartbeat(),
                    Timeouts.STANDARD.stall(),
                    Duration.ofHours(1));

    private final CulverHost host =
            new CulverHost(Optional.empty(), AdmissionConfig.STANDARD, TIMEOUTS);
    private final Endless endless = new Endless();
    private ImapClient client;

    @BeforeEach
    void fillMailbox() {
        host.newAccount();
        client = host.connect();
        client.read();
        host.login(client);
        client.append("INBOX", "Subject: x\r\n\r\ny".getBytes(StandardCharsets.US_ASCII)).orThrow();
        client.command("SELECT INBOX").orThrow();
        host.serveSearch(endless.bindService());
    }

    @AfterEach
    void stop() {
        client.close();
        host.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SEARCH TEXT x",
                "SORT (ARRIVAL) UTF-8 TEXT x",
                "UID THREAD REFERENCES UTF-8 BODY x",
                "ESEARCH IN (personal) TEXT x",
                "ESEARCH TEXT x"
            })
    void cancelsTheSearchOfADisconnectedClient(String command) throws InterruptedException {
        client.sendLine("a " + command);
        assertTrue(endless.begun.await(SECONDS, TimeUnit.SECONDS));
        client.close();
        assertTrue(endless.cancelled.await(SECONDS, TimeUnit.SECONDS));
    }

    /** A search service that never answers. */
    private static final class Endless extends SearchGrpc.SearchImplBase {
        private final CountDownLatch begun = new CountDownLatch(1);
        private final CountDownLatch cancelled = new CountDownLatch(1);

        @Override
        public void query(QueryRequest request, StreamObserver<QueryResponse> response) {
            Context.current().addListener(_ -> cancelled.countDown(), Runnable::run);
            begun.countDown();
        }
    }
}
