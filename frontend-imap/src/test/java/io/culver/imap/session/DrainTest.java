package io.culver.imap.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.imap.RunningIdle;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** A front end that shuts down finishes running commands, and sends BYE to all sessions. */
class DrainTest {
    private static final int CLIENTS = 8;
    private static final String BYE = "* BYE [UNAVAILABLE] Server shutting down";

    @Test
    void finishesCommandsAndSendsBye() throws InterruptedException {
        var host = new CulverHost(Optional.empty());
        host.newAccount();
        var held = new CountDownLatch(1);
        host.node().hold(MessagesGrpc.getSearchMethod(), held);
        ImapClient busy = selected(host);
        busy.sendLine("s SEARCH ALL");
        List<RunningIdle> idle = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            idle.add(selected(host).idle());
        }
        InetSocketAddress address = host.address();

        Thread stopping = Thread.ofVirtual().start(host::close);
        for (RunningIdle each : idle) {
            assertEquals(BYE, each.next(Duration.ofSeconds(30)).orElseThrow().text());
        }
        assertThrows(UncheckedIOException.class, () -> ImapClient.connect(address));
        held.countDown();

        List<String> received = new ArrayList<>();
        ResponseLine line = busy.read();
        while (!line.text().startsWith("* BYE")) {
            received.add(line.text());
            line = busy.read();
        }
        assertTrue(received.getLast().startsWith("s OK"), received::toString);
        assertEquals(BYE, line.text());
        stopping.join();
    }

    /** Clients connect until they are refused. */
    @Test
    void sendsByeToThoseWhoConnectMeanwhile() throws Exception {
        var host = new CulverHost(Optional.empty());
        InetSocketAddress address = host.address();
        var greeted = new CountDownLatch(2 * CLIENTS);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<List<ImapClient>>> connected = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                connected.add(threads.submit(() -> connectUntilRefused(address, greeted)));
            }
            greeted.await();
            host.close();
            for (Future<List<ImapClient>> each : connected) {
                for (ImapClient client : each.get()) {
                    assertEquals(BYE, client.read().text());
                    client.close();
                }
            }
        }
    }

    /** Returns the connections that were greeted. */
    private static List<ImapClient> connectUntilRefused(
            InetSocketAddress server, CountDownLatch greeted) {
        List<ImapClient> clients = new ArrayList<>();
        try {
            while (true) {
                ImapClient client = ImapClient.connect(server);
                client.read();
                clients.add(client);
                greeted.countDown();
            }
        } catch (UncheckedIOException refused) {
            return clients;
        }
    }

    private static ImapClient selected(CulverHost host) {
        ImapClient client = host.connect();
        client.read();
        host.login(client);
        client.command("SELECT INBOX").orThrow();
        return client;
    }
}
