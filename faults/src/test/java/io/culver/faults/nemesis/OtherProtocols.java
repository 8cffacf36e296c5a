package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.LoginName;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.api.TextForms;
import io.culver.perf.jmap.JmapClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One message's path through the front ends for LMTP, POP3, JMAP and HTTP. */
record OtherProtocols(UpgradedCluster cluster) {
    private static final String ADA = "ada@example.net";
    private static final String TEXT = "Meet me at the harbour.";

    /** A test for each protocol. The later ones need the first one's mail. */
    Stream<DynamicTest> tests() {
        return Stream.of(
                dynamicTest("LMTP", this::deliver),
                dynamicTest("JMAP", this::findAndFlag),
                dynamicTest("HTTP", this::countAndAddAccount),
                dynamicTest("POP3", this::downloadAndDelete));
    }

    private void deliver() throws IOException {
        cluster.addAccount(ADA);
        try (var mta = new LmtpClient(cluster.lmtp)) {
            mta.greet();
            mta.play(
                    """
                    C: MAIL FROM:<eve@example.com>
                    S: 250
                    C: RCPT TO:<nobody@example.net>
                    S: 550
                    C: RCPT TO:<%s>
                    S: 250
                    C: DATA
                    S: 354
                    C: Subject: news
                    C:
                    C: %s
                    C: .
                    S: 250
                    """
                            .formatted(ADA, TEXT));
        }
        assertEquals("* SEARCH 1", searchByImap("BODY harbour"));
    }

    private void findAndFlag() throws IOException {
        var ada = new JmapClient(cluster.jmap, ADA, StormCluster.PASSWORD, ImapClient.TIMEOUT);
        JsonNode found =
                ada.require(
                                "Email/query filter: {body: 'harbour'}",
                                "Email/get fetchTextBodyValues: true, "
                                        + JmapClient.idsOf(0, "Email/query", "/ids"))
                        .getLast();
        JsonNode email = found.path("list").path(0);
        assertEquals(
                TEXT + "\n",
                email.path("bodyValues").findPath("value").asString(),
                found::toString);

        JsonNode changes =
                ada.require(
                                "Email/set update: {"
                                        + email.path("id")
                                        + ": {'keywords/$flagged': true}}",
                                "Email/changes sinceState: " + found.path("state"))
                        .getLast();
        assertEquals(email.path("id"), changes.path("updated").path(0), changes::toString);
        assertEquals("* SEARCH 1", searchByImap("FLAGGED"));
    }

    private void countAndAddAccount() throws IOException, InterruptedException {
        var add =
                AddAdministrator.of(
                        new LoginName("panel"), List.of(), false, false, Optional.empty());
        String token;
        try (AdministrationClient administration = cluster.administration()) {
            token = TextForms.format(administration.run(add).token());
        }

        String show = "account/show?account=" + ADA;
        send(request("wrong", show), 401);
        JsonNode account = send(request(token, show), 200);
        assertEquals(1, account.at("/messages/used").asInt(), account::toString);

        String zoe =
                "{\"account\": \"zoe@example.net\", \"password\": \"%s\"}"
                        .formatted(StormCluster.PASSWORD);
        send(request(token, "account/add").POST(HttpRequest.BodyPublishers.ofString(zoe)), 200);
        UpgradedCluster.logIn(cluster.frontends.getFirst(), "zoe@example.net").close();
    }

    private HttpRequest.Builder request(String token, String path) {
        URI address = URI.create("http://127.0.0.1:" + cluster.http.getPort() + "/api/v1/" + path);
        return HttpRequest.newBuilder(address).header("Authorization", "Bearer " + token);
    }

    @CanIgnoreReturnValue
    private static JsonNode send(HttpRequest.Builder request, int status)
            throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertEquals(status, response.statusCode(), response::body);
            return new JsonMapper().readTree(response.body());
        }
    }

    private void downloadAndDelete() throws IOException {
        try (var ada = Pop3Client.connect(cluster.pop3).logIn(ADA, StormCluster.PASSWORD)) {
            assertEquals(1, ada.lines("UIDL").size());
            assertEquals(TEXT, ada.lines("RETR 1").getLast());
            ada.play("C: DELE 1\nS: +OK\nC: QUIT\nS: +OK");
        }
        assertEquals("* SEARCH", searchByImap("ALL"));
    }

    private String searchByImap(String keys) {
        try (ImapClient client = UpgradedCluster.logIn(cluster.frontends.getFirst(), ADA)) {
            client.command("EXAMINE INBOX").orThrow();
            return client.command("SEARCH " + keys).orThrow().untagged().getFirst().text();
        }
    }
}
