package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * JMAP in a process with the role {@code frontend-imap}, which needs its certificate and the grant
 * of a login.
 */
@Timeout(300)
@Tag("slow")
class JmapClusterTest {
    @TempDir private Path folder;
    private final int mailboxPort = ReservedPort.next();

    private CulverServer start(ProcessRole role, TrustedProcesses processes) throws IOException {
        Map<String, Object> all = new HashMap<>(processes.settings(role));
        all.put("culver.role", role.toString());
        all.put("culver.warm-up", false);
        all.put("culver.store", "memory");
        all.put("culver.data", folder.resolve(role.toString()).toString());
        all.put("culver.imap.port", 0);
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.jmap.enabled", true);
        all.put("culver.jmap.port", 0);
        all.put("culver.jmap.url", "https://jmap.example.org/");
        all.put("culver.mailbox.port", mailboxPort);
        all.put("culver.mailbox.target", "127.0.0.1:" + mailboxPort);
        all.put("culver.search.target", "127.0.0.1:" + ReservedPort.next());
        return CulverServer.start(Settings.of(all));
    }

    @Test
    void callsTheMailboxNode() throws IOException, InterruptedException {
        var processes = TrustedProcesses.in(folder.resolve("certificates"), Instant.now());
        try (CulverServer _ = start(ProcessRole.MAILBOX, processes);
                CulverServer frontEnd = start(ProcessRole.FRONTEND_IMAP, processes);
                var administration = AdministrationClient.open(folder.resolve("mailbox"));
                var http = HttpClient.newHttpClient()) {
            administration.addAccount(new LoginName("ada"), Secret.of("right"));
            URI port = URI.create("http://127.0.0.1:" + frontEnd.jmap().orElseThrow().getPort());
            var request =
                    HttpRequest.newBuilder(port.resolve("/.well-known/jmap"))
                            .version(HttpClient.Version.HTTP_1_1)
                            .header(
                                    "Authorization",
                                    "Basic "
                                            + Base64.getEncoder()
                                                    .encodeToString(
                                                            "ada:right"
                                                                    .getBytes(
                                                                            StandardCharsets
                                                                                    .UTF_8)));
            String session =
                    http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
            assertTrue(session.contains("https://jmap.example.org/jmap/api"), session);
            String calls =
                    "{'using': ['urn:ietf:params:jmap:core', 'urn:ietf:params:jmap:mail'], 'methodCalls': [['Mailbox/get', {@}, 'a'], ['Email/query', {@}, 'b'], ['Email/get', {@, 'ids': ['M1']}, 'c'],"
                            .concat(
                                    "['Mailbox/set', {@, 'create': {'m': {'name': 'm'}}}, 'd'], ['Email/set', {@, 'create': {'e': {'mailboxIds': {'#m': true}}}}, 'e'],")
                            .concat(
                                    "['Blob/copy', {@, '#fromAccountId': {'resultOf': 'e', 'name': 'Email/set', 'path': '/accountId'}, 'blobIds': ['B1']}, 'f']]}")
                            .replace(
                                    "@",
                                    session.replaceFirst(
                                            ".*(A[0-9a-f]{32}).*", "'accountId': '$1'"))
                            .replace('\'', '"');
            String response =
                    http.send(
                                    request.uri(port.resolve("/jmap/api"))
                                            .header("Content-Type", "application/json")
                                            .POST(HttpRequest.BodyPublishers.ofString(calls))
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .body();
            assertTrue(
                    response.contains("INBOX")
                            && response.contains("\"B1\":\"U")
                            && !response.contains("error"),
                    response);
        }
    }
}
