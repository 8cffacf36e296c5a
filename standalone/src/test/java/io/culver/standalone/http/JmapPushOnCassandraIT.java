package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/**
 * A guest gets the pushes of shared accounts, whichever mailbox nodes they and these accounts have.
 */
@Proof
@Isolated("changes the certificates that the process trusts")
@Timeout(600)
class JmapPushOnCassandraIT {
    private static final int OWNERS = 20;

    private final List<Integer> ports = List.of(ReservedPort.next(), ReservedPort.next());
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int jmap = ReservedPort.next();
    @TempDir private Path folder;

    private CulverServer start(String role, int port) throws Exception {
        InetSocketAddress cassandra = CassandraNode.shared().contactPoint();
        Map<String, Object> all = new HashMap<>();
        all.put("culver.role", role);
        all.put("culver.warm-up", false);
        all.put("culver.store", "cassandra");
        all.put(
                "culver.cassandra.contact-points",
                cassandra.getHostString() + ":" + cassandra.getPort());
        all.put("culver.cassandra.keyspace", "guest_push");
        all.put("culver.data", folder.resolve(role + port).toString());
        all.put("culver.imap.port", 0);
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.jmap.enabled", true);
        all.put("culver.jmap.port", jmap);
        all.put("culver.http.private-targets", "127.0.0.1,::1");
        all.put("culver.mailbox.port", port);
        all.put("culver.mailbox.join-time", "0s");
        all.put(
                "culver.mailbox.target",
                "127.0.0.1:" + ports.getFirst() + ",127.0.0.1:" + ports.getLast());
        all.put("culver.search.target", "127.0.0.1:" + ReservedPort.next());
        return CulverServer.start(Settings.of(all));
    }

    @CanIgnoreReturnValue
    private JsonNode call(String method, String arguments) throws Exception {
        String body =
                JmapUser.json(
                                "{using: ['urn:ietf:params:jmap:core', 'urn:ietf:params:jmap:mail'], methodCalls: [['%s', {%s}, 'a']]}"
                                        .formatted(method, arguments))
                        .toString();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + jmap + "/jmap/api"))
                        .header(
                                "Authorization",
                                "Basic "
                                        + Base64.getEncoder()
                                                .encodeToString(
                                                        "bob:right"
                                                                .getBytes(StandardCharsets.UTF_8)))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        return JmapUser.json(http.send(request, HttpResponse.BodyHandlers.ofString()).body())
                .requiredAt("/methodResponses/0/1");
    }

    private static void imap(CulverServer frontEnd, String user, String command) {
        try (var client =
                ImapClient.connect(frontEnd.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.login(user, "right").orThrow();
            client.command(command).orThrow();
        }
    }

    private static double entered(CulverServer node) {
        return node.meters().counter("culver_account_jobs_total", "kind", "push-guest").count();
    }

    @Test
    void bothNodesPushTheGuestsStates() throws Exception {
        try (http;
                var service = new PushService();
                CulverServer first = start("mailbox", ports.getFirst());
                CulverServer second = start("mailbox", ports.getLast());
                CulverServer frontEnd = start("frontend-imap", ports.getFirst());
                var administration =
                        AdministrationClient.open(folder.resolve("mailbox" + ports.getFirst()))) {
            eventually(() ->
                    administration.run(new ShowCluster()).mailboxNodes().stream()
                                    .filter(it -> it.weight() == 100)
                                    .count()
                            == 2);
            administration.addAccount(new LoginName("bob"), Secret.of("right"));
            for (int i = 0; i < OWNERS; i++) {
                administration.addAccount(new LoginName("u" + i), Secret.of("right"));
                imap(frontEnd, "u" + i, "SETACL INBOX bob lr");
                imap(frontEnd, "bob", "SUBSCRIBE \"Other Users/u" + i + "/INBOX\"");
            }
            call(
                    "PushSubscription/set",
                    "create: {a: {deviceClientId: 'd', url: '%s', %s}}"
                            .formatted(service.origin(), service.keys()));
            JsonNode code = service.decrypt(service.pushes.take());
            call(
                    "PushSubscription/set",
                    "update: {%s: {verificationCode: %s}}"
                            .formatted(
                                    code.path("pushSubscriptionId"),
                                    code.path("verificationCode")));
            eventually(() -> entered(first) + entered(second) >= OWNERS);
            assertTrue(entered(first) > 0 && entered(second) > 0);
            for (int i = 0; i < OWNERS; i++) {
                imap(frontEnd, "u" + i, "CREATE INBOX/a");
                JsonNode changed = service.decrypt(service.pushes.take()).path("changed");
                assertEquals(
                        call(
                                        "Mailbox/get",
                                        "accountId: '"
                                                + changed.propertyNames().iterator().next()
                                                + "'")
                                .path("state"),
                        changed.findValue("Mailbox"));
            }
        }
    }
}
