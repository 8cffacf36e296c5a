package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A provider's panel, which retries as docs/integrating/http.md says. Thread-safe. */
final class StormPanel implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    /** How often each status was returned. */
    final Map<Integer, Integer> statuses = new ConcurrentSkipListMap<>();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port;
    private final String token;

    StormPanel(int port, String token) {
        this.port = port;
        this.token = token;
    }

    /** Repeats a change until it is made. Only after a 504 may it turn out to be made already. */
    void change(String route, Map<String, String> arguments)
            throws IOException, InterruptedException {
        var body = HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(arguments));
        List<Integer> seen = new ArrayList<>();
        HttpResponse<String> last =
                send(
                        request(route)
                                .header("Content-Type", "application/json")
                                .POST(body)
                                .build(),
                        seen);
        int already =
                switch (route) {
                    case "account/add" -> 409;
                    case "account/rename", "account/delete", "account/undelete" -> 404;
                    default -> 200;
                };
        assertTrue(
                last.statusCode() == 200 || (last.statusCode() == already && seen.contains(504)),
                route + " " + arguments + " got " + seen + " " + last.body());
    }

    JsonNode read(String routeAndQuery) throws IOException, InterruptedException {
        return JSON.readTree(send(request(routeAndQuery).build(), new ArrayList<>()).body());
    }

    private HttpRequest.Builder request(String route) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/" + route))
                .header("Authorization", "Bearer " + token);
    }

    private HttpResponse<String> send(HttpRequest request, List<Integer> seen)
            throws IOException, InterruptedException {
        while (true) {
            HttpResponse<String> response =
                    http.send(request, HttpResponse.BodyHandlers.ofString());
            seen.add(response.statusCode());
            statuses.merge(response.statusCode(), 1, Integer::sum);
            if (!Set.of(429, 503, 504).contains(response.statusCode())) {
                return response;
            }
            LockSupport.parkNanos(
                    Duration.ofSeconds(response.headers().firstValueAsLong("Retry-After").orElse(1))
                            .toNanos());
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
