package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.api.TextForms;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The role {@code frontend-http} before a mailbox node, each with its certificate. */
@Tag("slow")
class ClusterHttpTest {
    @TempDir private Path folder;
    private final int port = ReservedPort.next();

    @Test
    void passesTokensOnAndSaysWhenNoNodeAnswers() throws IOException, InterruptedException {
        var processes = TrustedProcesses.in(folder.resolve("certificates"), Instant.now());
        try (CulverServer frontEnd = start(processes, ProcessRole.FRONTEND_HTTP);
                HttpClient http = HttpClient.newHttpClient()) {
            URI list =
                    URI.create(
                            "http://127.0.0.1:"
                                    + frontEnd.http().orElseThrow().getPort()
                                    + "/api/v1/account/list");
            HttpResponse<String> refused =
                    http.send(
                            HttpRequest.newBuilder(list).build(),
                            HttpResponse.BodyHandlers.ofString());
            assertEquals(503, refused.statusCode(), refused.body());
            assertTrue(refused.headers().firstValue("Retry-After").isPresent());

            try (CulverServer node = start(processes, ProcessRole.MAILBOX);
                    AdministrationClient operator = node.administration().orElseThrow()) {
                var add =
                        AddAdministrator.of(
                                new LoginName("panel"), List.of(), false, false, Optional.empty());
                String token = TextForms.format(operator.run(add).token());
                frontEnd.awaitMailboxNode();

                var request = HttpRequest.newBuilder(list);
                assertEquals(
                        401,
                        http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                                .statusCode());
                request.header("Authorization", "Bearer " + token);
                assertEquals(
                        "{\"accounts\":[]}\n",
                        http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
            }
        }
    }

    private CulverServer start(TrustedProcesses processes, ProcessRole role) throws IOException {
        Map<String, Object> all = new HashMap<>(processes.settings(role));
        all.put("culver.role", role.toString());
        all.put("culver.warm-up", false);
        all.put("culver.store", "memory");
        all.put("culver.data", folder.resolve(role.toString()).toString());
        all.put("culver.http.port", 0);
        all.put("culver.mailbox.port", port);
        all.put("culver.mailbox.target", "127.0.0.1:" + port);
        all.put("culver.mailbox.join-time", "0s");
        all.put("culver.mailbox.handover-time", "0s");
        all.put("culver.search.target", "127.0.0.1:" + ReservedPort.next());
        return CulverServer.start(Settings.of(all));
    }
}
