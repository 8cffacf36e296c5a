package io.culver.standalone.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialSecretTest {
    @TempDir private Path folder;
    private final Map<String, Integer> statuses = new ConcurrentHashMap<>();
    private final List<String> created = new CopyOnWriteArrayList<>();

    private String ensure() throws IOException, InterruptedException {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        try (var client = HttpClient.newHttpClient()) {
            return TrialSecret.ensure(
                    new KubernetesApi(
                            client,
                            "http://127.0.0.1:" + server.getAddress().getPort() + "/",
                            "token"),
                    folder);
        } finally {
            server.stop(0);
        }
    }

    private void answer(HttpExchange call) throws IOException {
        try (call) {
            boolean creates = call.getRequestMethod().equals("POST");
            if (creates) {
                created.add(
                        new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                statuses.put("/secrets/culver-trial", 200);
            }
            call.sendResponseHeaders(
                    creates ? 201 : statuses.getOrDefault(call.getRequestURI().getPath(), 404), -1);
        }
    }

    @Test
    void makesKeysOnce() throws IOException, InterruptedException {
        assertEquals("the secret culver-trial is created", ensure());
        assertEquals("the secret culver-trial stays", ensure());
        assertEquals(1, created.size());
        assertTrue(created.getFirst().contains("credential-keys"));
    }

    @ParameterizedTest
    @CsvSource({
        "/secrets/mailbox-certificate, 200, trial=true is refused",
        "/persistentvolumeclaims/data-cassandra-0, 200, culver-trial is missing",
        "/secrets/culver-trial, 500, answers 500"
    })
    void makesNoneWhereMailMayDependOnOthers(String path, int status, String cause) {
        statuses.put(path, status);
        String refusal = assertThrows(IOException.class, this::ensure).toString();
        assertTrue(refusal.contains(cause), refusal);
        assertEquals(List.of(), created);
    }
}
