package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.server.CertificateAuthority;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong passwords are delayed in clusters whose processes run different versions. */
@Proof
@Timeout(600)
class MixedLoginsIT {
    private static final String FAILED = "NO [AUTHENTICATIONFAILED]";
    private static final String DELAYS = "imap_limit_hits_total{limit=\"login-delay\"}";

    /** The same in all tests, so that the same port counts for the client's address. */
    private static final List<Integer> PORTS =
            List.of(CulverProcess.freePort(), CulverProcess.freePort());

    private final int imap = CulverProcess.freePort();
    private final List<CulverProcess> processes = new ArrayList<>();
    private final List<Integer> management = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir private Path folder;

    private List<Integer> nodes = PORTS.subList(0, 1);
    private int perAddress = 1_000;
    private String trusted = "";

    @AfterEach
    void stop() throws InterruptedException {
        for (CulverProcess process : processes) {
            process.kill();
        }
        http.close();
    }

    @Test
    void aFrontEndOfTheLastReleaseAtANewNode() throws Exception {
        startNode(0);
        startFrontEnd(of(EarlierVersion.last()));
        assertDelays();
    }

    @Test
    void aNewFrontEndAtANodeOfTheLastRelease() throws Exception {
        startNode(0, EarlierVersion.last());
        startFrontEnd(CulverProcess::start);
        assertDelays();
    }

    @Test
    void guessesFromATrustedNetworkDelayOnlyTheirUserAtANodeOfTheLastRelease() throws Exception {
        trusted = "127.0.0.1";
        perAddress = 1;
        startNode(0, EarlierVersion.last());
        startFrontEnd(CulverProcess::start);
        for (int user = 0; user < 30; user++) {
            assertTrue(logIn("user" + user, "123456").startsWith(FAILED));
        }
        assertEquals(0, sum(DELAYS));
        assertDelays();
    }

    private void assertDelays() throws IOException, InterruptedException {
        for (int i = 0; i < 5; i++) {
            assertTrue(logIn(CulverProcess.ACCOUNT, "guess " + i).startsWith(FAILED));
        }
        CulverProcess.logIn(imap).close();
        // A call that is too slow divides the count between the front end and the node.
        double delays = sum(DELAYS);
        assertTrue(delays == 4 || (delays > 0 && unshared() > 0), "delays: " + delays);
    }

    /**
     * The users belong to both nodes, and the address to one of them.
     *
     * @param earlier the node that is of the earlier version; -1 for none
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, -1})
    void twoNodesCountAnAddressTogether(int earlier) throws Exception {
        nodes = PORTS;
        perAddress = 1;
        for (int i = 0; i < nodes.size(); i++) {
            if (i == earlier) {
                startNode(i, EarlierVersion.last());
            } else {
                startNode(i);
            }
        }
        startFrontEnd(CulverProcess::start);
        while (sum("culver_route_nodes{service=\"mailbox\"}") < 2 * processes.size()) {
            var _ = read(management.getLast(), "health"); // makes the front end connect
        }
        for (int round = 0; round < 10; round++) {
            double slowCalls = unshared();
            int checked = 0;
            for (int user = 0; user < 16; user++) {
                checked += logIn("user" + round + "-" + user, "123456").startsWith(FAILED) ? 1 : 0;
            }
            if (unshared() == slowCalls) {
                assertTrue(checked == 1 || (checked == 0 && round > 0), "checked: " + checked);
                processes.forEach(it -> assertFalse(it.output().contains("Call refused")));
                return;
            }
        }
        fail("the nodes never counted together");
    }

    private String logIn(String user, String password) {
        try (ImapClient client = ImapClient.connect(CulverProcess.loopback(imap))) {
            client.read();
            return client.login(user, password).status();
        }
    }

    private double unshared() throws IOException, InterruptedException {
        return sum("culver_unshared_guesses_total");
    }

    /** The sum of a metric in all processes. */
    private double sum(String metric) throws IOException, InterruptedException {
        double sum = 0;
        for (int port : management) {
            sum +=
                    read(port, "prometheus")
                            .lines()
                            .filter(line -> line.startsWith(metric + " "))
                            .mapToDouble(
                                    line -> Double.parseDouble(line.substring(metric.length())))
                            .sum();
        }
        return sum;
    }

    private String read(int port, String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path));
        return http.send(request.build(), BodyHandlers.ofString()).body();
    }

    private static Cluster.Program of(EarlierVersion version) {
        return arguments -> CulverProcess.startIn(version.checkout(), arguments);
    }

    private void startNode(int index) throws IOException, InterruptedException {
        startNode(index, CulverProcess::start, ", join-time: 0s");
    }

    private void startNode(int index, EarlierVersion version)
            throws IOException, InterruptedException {
        startNode(index, of(version), ", join-time: 0s");
    }

    private void startNode(int index, Cluster.Program program, String mailboxKeys)
            throws IOException, InterruptedException {
        processes.add(
                program.start(
                        "serve",
                        "--role=mailbox",
                        "--config=" + config(ProcessRole.MAILBOX, nodes.get(index), mailboxKeys),
                        "--account=" + CulverProcess.ACCOUNT,
                        "--password=" + CulverProcess.PASSWORD));
    }

    private void startFrontEnd(Cluster.Program program) throws IOException, InterruptedException {
        Path config = config(ProcessRole.FRONTEND_IMAP, nodes.getFirst(), "");
        processes.add(program.start("serve", "--role=frontend-imap", "--config=" + config));
    }

    private Path config(ProcessRole role, int mailboxPort, String mailboxKeys) throws IOException {
        Path own = folder.resolve(role + "-" + mailboxPort);
        CertificateAuthority.in(folder.resolve("authority"), Instant.now()).issue(own, role, "");
        management.add(CulverProcess.freePort());
        String tls =
                "  services: {certificate: %1$s/certificate.pem, key: %1$s/key.pem,".formatted(own)
                        + " authority: %s/authority.pem}\n".formatted(own);
        String config =
                """
                culver:
                  store: memory
                  warm-up: false
                  data: %s/data
                  imap: {port: %s, insecure-plaintext-login: true}
                  mailbox: {port: %s, target: "%s"%s}
                  search: {target: "127.0.0.1:%s"}
                  management: {enabled: true, port: %s}
                """
                        .formatted(
                                own,
                                imap,
                                mailboxPort,
                                nodes.stream()
                                        .map(it -> "127.0.0.1:" + it)
                                        .collect(Collectors.joining(",")),
                                mailboxKeys,
                                CulverProcess.freePort(),
                                management.getLast());
        String limits =
                "  limits: {trusted-networks: \""
                        + trusted
                        + "\", login-delay: 100ms, login-delay-max: 100ms,"
                        + " connections-per-minute: 1000, guesses-per-address: %s}\n"
                                .formatted(perAddress);
        return Files.writeString(
                own.resolve("culver.yml"),
                config + tls + (role == ProcessRole.MAILBOX ? "" : limits));
    }
}
