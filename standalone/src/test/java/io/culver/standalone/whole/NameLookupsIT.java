package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Release;
import io.culver.proto.mailbox.v1.FollowWeightRequest;
import io.culver.proto.mailbox.v1.LeaveRequest;
import io.culver.proto.mailbox.v1.LeaveResponse;
import io.culver.proto.mailbox.v1.NodeWeight;
import io.culver.proto.mailbox.v1.WeightsGrpc;
import io.culver.proto.server.Unary;
import io.culver.testkit.proof.Proof;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A front end finds new nodes behind a DNS name, even if Java's security settings cache addresses
 * for ever.
 */
@Proof
@Execution(ExecutionMode.CONCURRENT) // mostly waits
class NameLookupsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String FOR_EVER = "networkaddress.cache.ttl=-1";

    private static final String LOCALHOST = "127.0.0.1 localhost\n";

    @TempDir private Path folder;

    private final int port = CulverProcess.freePort();
    private final int management = CulverProcess.freePort();

    @Test
    void findsNewAddressesOfAName() throws IOException, InterruptedException {
        hosts("127.0.0.1 mailbox.test\n");
        Server old = node("127.0.0.1", port);
        Server fresh = node("127.0.0.2", port);
        try (var frontend = frontend("dns:///mailbox.test:" + port)) {
            awaitNodes(management, 1);
            hosts("127.0.0.1 mailbox.test\n127.0.0.2 mailbox.test\n");
            awaitNodes(management, 2);
            assertTrue(frontend.isAlive());
        } finally {
            old.shutdownNow();
            fresh.shutdownNow();
        }
    }

    /** The second node is found by a lookup in which the name of the first one is missing. */
    @Test
    void keepsANodeWhoseNameIsUnknownForAMoment() throws IOException, InterruptedException {
        hosts("127.0.0.1 a.test\n");
        Server first = node("127.0.0.1", port);
        Server second = node("127.0.0.2", port);
        try (var frontend = frontend("a.test:%1$s,b.test:%1$s".formatted(port))) {
            awaitNodes(management, 1);
            hosts("127.0.0.2 b.test\n");
            awaitNodes(management, 2);
            assertTrue(frontend.isAlive());
        } finally {
            first.shutdownNow();
            second.shutdownNow();
        }
    }

    /** As in Kubernetes, where a name has no address until a pod is ready. */
    @Test
    void isReadyOnlyOnceANameLeadsToANode() throws IOException, InterruptedException {
        hosts("");
        Server node = node("127.0.0.1", port);
        try (var frontend = launchFrontend("dns:///mailbox.test:" + port)) {
            frontend.awaitOutput("The name of a service has no address");
            frontend.awaitOutput("Culver has started");
            awaitNodes(management, 0);
            assertFalse(frontend.output().contains("\nready\n"), frontend::output);

            hosts("127.0.0.1 mailbox.test\n");
            assertFalse(frontend.awaitReady().output().contains("Exception"), frontend::output);
        } finally {
            node.shutdownNow();
        }
    }

    /** Replaces what the front end's name service knows. */
    private void hosts(String lines) throws IOException {
        Files.writeString(folder.resolve("hosts"), LOCALHOST + lines);
    }

    private CulverProcess frontend(String mailbox) throws IOException, InterruptedException {
        return launchFrontend(mailbox).awaitReady();
    }

    private CulverProcess launchFrontend(String mailbox) throws IOException {
        Path security = Files.writeString(folder.resolve("java.security"), FOR_EVER);
        Path config = folder.resolve("culver.yml");
        Files.writeString(
                config,
                String.format(
                        Locale.ROOT,
                        """
                        culver:
                          warm-up: false
                          data: %s
                          imap: {port: %d, insecure-plaintext-login: true}
                          mailbox: {target: "%s"}
                          management: {enabled: true, port: %d}
                        """,
                        folder.resolve("data"),
                        CulverProcess.freePort(),
                        mailbox,
                        management));
        return CulverProcess.launch(
                List.of(
                        "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                        "-Djava.security.properties=" + security,
                        "-D" + FOR_EVER),
                "serve",
                "--role=frontend-imap",
                "--config=" + config);
    }

    /** A gRPC server that a front end takes for a mailbox node of this version. */
    private static Server node(String address, int port) throws IOException {
        var weights =
                new WeightsGrpc.WeightsImplBase() {
                    @Override
                    public void follow(
                            FollowWeightRequest request, StreamObserver<NodeWeight> out) {
                        out.onNext(
                                NodeWeight.newBuilder()
                                        .setRelease(Release.latest().number())
                                        .setPercent(100)
                                        .build());
                    }

                    @Override
                    public void leave(LeaveRequest request, StreamObserver<LeaveResponse> out) {
                        Unary.answer(out, LeaveResponse.getDefaultInstance());
                    }
                };
        return NettyServerBuilder.forAddress(new InetSocketAddress(address, port))
                .addService(weights)
                .build()
                .start();
    }

    private static void awaitNodes(int management, int count)
            throws IOException, InterruptedException {
        var metrics =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + management + "/prometheus"))
                        .build();
        String wanted = "culver_route_nodes{service=\"mailbox\"} " + count + ".0";
        long begin = System.nanoTime();
        try (HttpClient http = HttpClient.newHttpClient()) {
            while (!http.send(metrics, BodyHandlers.ofString()).body().contains(wanted)) {
                assertTrue(System.nanoTime() - begin < TIMEOUT.toNanos(), "not " + count);
            }
        }
        System.out.printf("%s nodes after %s ms%n", count, (System.nanoTime() - begin) / 1_000_000);
    }
}
