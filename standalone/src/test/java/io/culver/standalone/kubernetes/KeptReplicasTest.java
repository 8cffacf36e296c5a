package io.culver.standalone.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code deploy/k8s/proof} shows what Helm and Kubernetes make of the result. */
class KeptReplicasTest {
    private static final String PATH = "/deployments/mailbox";
    private static final String DEPLOYMENT =
            """
            {"metadata": {
              "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{\\"spec\\":{\\"replicas\\":3,\\"paused\\":false}}"},
              "managedFields": [
                {"manager": "helm", "fieldsV1": {"f:spec": {"f:replicas": {}, "f:template": {}}}},
                {"manager": "kube-controller-manager", "fieldsV1": {"f:status": {"f:replicas": {}}}}]},
             "spec": {"replicas": %s}}
            """;

    private final Map<String, String> objects = new ConcurrentHashMap<>();
    private final AtomicBoolean isOvertaken = new AtomicBoolean(true);

    private String run(int running, String wanted) throws IOException, InterruptedException {
        objects.put(PATH, DEPLOYMENT.formatted(running));
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        try (var client = HttpClient.newHttpClient()) {
            var api =
                    new KubernetesApi(
                            client,
                            "http://127.0.0.1:" + server.getAddress().getPort() + "/",
                            "token");
            KeptReplicas.run(
                    api,
                    Stream.of("deployments/mailbox=" + wanted, "deployments/absent=3")
                            .map(KeptReplicas.Workload::parse)
                            .toList());
            return Objects.requireNonNull(objects.get(PATH));
        } finally {
            server.stop(0);
        }
    }

    private void answer(HttpExchange call) throws IOException {
        try (call) {
            String path = call.getRequestURI().getPath();
            if (call.getRequestMethod().equals("PUT")) {
                if (isOvertaken.getAndSet(false)) {
                    call.sendResponseHeaders(409, -1);
                    return;
                }
                objects.put(
                        path,
                        new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            }
            call.sendResponseHeaders(objects.containsKey(path) ? 200 : 404, 0);
            call.getResponseBody()
                    .write(objects.getOrDefault(path, "").getBytes(StandardCharsets.UTF_8));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "6", "2"})
    void theNumberStaysAndHasNoOwner(String wanted) throws IOException, InterruptedException {
        String after = run(6, wanted);
        for (String part :
                List.of(
                        "\"spec\":{\"replicas\":6}",
                        "\"f:spec\":{\"f:template\":{}}",
                        "\"f:status\":{\"f:replicas\"",
                        "{\\\"paused")) {
            assertTrue(after.contains(part), after);
        }
    }

    @Test
    void aStoppedRoleIsLeftToStartAgain() throws IOException, InterruptedException {
        assertEquals(DEPLOYMENT.formatted(0), run(0, "auto"));
    }

    @Test
    void removingTheAutoscalerMayNotRemovePods() throws IOException, InterruptedException {
        objects.put("/horizontalpodautoscalers/mailbox", "{}");
        String refusal = assertThrows(IOException.class, () -> run(6, "3")).toString();
        assertTrue(refusal.contains("set mailbox.replicas=6"), refusal);
        assertEquals(DEPLOYMENT.formatted(6), objects.get(PATH));
        assertNotEquals(DEPLOYMENT.formatted(6), run(6, "6"));
    }
}
