package io.culver.standalone.command;

import static io.culver.standalone.Commands.refuses;
import static io.culver.standalone.Commands.run;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.standardwebhooks.Webhook;
import io.culver.standalone.Commands;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.WebhookServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for receivers and events, with a server and a mail program. */
@Tag("slow")
class EventCommandTest {
    private static final byte[] MAIL =
            "From: eve@example.com\r\nSubject: harbour\r\n\r\nText\r\n"
                    .getBytes(StandardCharsets.US_ASCII);

    @TempDir private Path folder;

    @Test
    void aReceiverVerifiesItsCalls() throws Exception {
        BlockingQueue<WebhookServer.Call> calls = new LinkedBlockingQueue<>();
        String data = "--data=" + folder;
        try (var receiver = new WebhookServer((call, _) -> calls.add(call) ? 200 : 500).start();
                CulverServer server =
                        Commands.serve(
                                folder, Map.of("culver.http.private-targets", "127.0.0.1"))) {
            run(0, "account", "add", "ada", "--password", Commands.PASSWORD, data);
            List<String> added =
                    run(
                            0,
                            "receiver",
                            "add",
                            "panel",
                            "--domain",
                            "example.org",
                            "--kind",
                            "arrived",
                            "--address",
                            receiver.address().toString(),
                            data);
            try (ImapClient client = Commands.logIn(server, "ada")) {
                client.append("INBOX", MAIL).orThrow();
            }

            WebhookServer.Call call = calls.take();
            new Webhook(added.getLast().replace("secret: ", ""))
                    .verify(call.body(), call.headers());
            List<String> listed = run(0, "event", "list", "ada", data);
            assertTrue(
                    listed.getFirst()
                            .contains("\"sender\":\"eve@example.com\",\"subject\":\"harbour\""),
                    listed::toString);
            assertTrue(call.body().contains(listed.getFirst()), call::body);
            String line = "panel  example.org  arrived  " + receiver.address();
            assertEquals(List.of(line), run(0, "receiver", "list", data));
            eventually(() ->
                    run(0, "receiver", "show", "panel", "--domain", "example.org", data)
                            .equals(List.of(line, "accounts with waiting events: 0")));

            refusesWrongCommands(data);
            assertEquals(
                    List.of("removed panel"),
                    run(0, "receiver", "remove", "panel", "--domain", "example.org", data));
        }
    }

    private static void refusesWrongCommands(String data) {
        refuses(
                "calls to its address",
                "event",
                "follow",
                "panel",
                "--domain",
                "example.org",
                data);
        refuses("not a receipt", "event", "confirm", "panel", "17", data);
        refuses(
                "private network",
                "receiver",
                "add",
                "other",
                "--address",
                "https://127.0.0.2/",
                data);
        refuses("no such receiver", "receiver", "remove", "panel", data);
    }
}
