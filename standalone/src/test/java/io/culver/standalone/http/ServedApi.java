package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.http.api.Route;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.Operations;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A server with all roles and its HTTP port, and a client for it. */
final class ServedApi implements AutoCloseable {
    static final String PASSWORD = "correct horse";
    static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    /** Of {@link #PASSWORD}; adding an account with it takes no time. */
    static final String HASH = "{PLAIN}" + PASSWORD;

    final CulverServer server;
    private final AdministrationClient administration;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** A response. */
    record Answer(int status, String body) {
        JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (JacksonException e) {
                throw new AssertionError(body, e);
            }
        }

        @CanIgnoreReturnValue
        JsonNode ok() {
            assertEquals(200, status, body);
            return json();
        }
    }

    ServedApi(Path data, Map<String, Object> more) throws IOException {
        this(data, more, Clock.systemUTC());
    }

    ServedApi(Path data, Map<String, Object> more, Clock clock) throws IOException {
        Map<String, Object> keys = new HashMap<>();
        keys.put("culver.data", data.toString());
        keys.put("culver.imap.port", 0);
        keys.put("culver.imap.tls-port", 0);
        keys.put("culver.imap.insecure-plaintext-login", true);
        keys.put("culver.http.enabled", true);
        keys.put("culver.http.port", 0);
        keys.put("culver.http.calls-per-second", 100_000);
        keys.put("culver.http.trusted-proxies", "127.0.0.1");
        keys.putAll(more);
        server = CulverServer.start(Settings.of(keys), clock);
        administration = server.administration().orElseThrow();
    }

    /** For a server that the caller closes. */
    ServedApi(CulverServer running) {
        server = running;
        administration = server.administration().orElseThrow();
    }

    void closeClient() {
        http.shutdownNow();
    }

    @CanIgnoreReturnValue
    <R extends Record> R run(Operation<?, R> operation) {
        return new OperationsClient(administration.channel()).run(operation);
    }

    /** Adds an administrator, and returns their token. */
    @CanIgnoreReturnValue
    String administrator(String name, boolean isSupport, boolean isReadOnly, String... domains) {
        var add =
                AddAdministrator.of(
                        new LoginName(name),
                        Stream.of(domains).map(DomainName::new).toList(),
                        isSupport,
                        isReadOnly,
                        Optional.empty());
        return TextForms.format(run(add).token());
    }

    /** The same for one who has no right but holds. */
    String officer(String name, String... domains) {
        var add =
                new AddAdministrator(
                        new LoginName(name),
                        Stream.of(domains).map(DomainName::new).toList(),
                        false,
                        false,
                        Optional.empty(),
                        false,
                        List.of(Right.HOLDS),
                        List.of());
        return TextForms.format(run(add).token());
    }

    /** Logs in as the console does, and returns the token. */
    String logIn(String name, String password) {
        return TextForms.format(
                run(new LogIn(
                                Optional.of(new LoginName(name)),
                                Secret.of(password),
                                Optional.empty()))
                        .token());
    }

    ImapClient imap(String name) {
        var client = ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        client.login(name, PASSWORD).orThrow();
        return client;
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + server.http().orElseThrow().getPort() + path);
    }

    HttpRequest.Builder request(String token, String path) {
        var request = HttpRequest.newBuilder(uri(path));
        return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
    }

    Answer send(HttpRequest.Builder request) {
        HttpResponse<String> response = send(request, HttpResponse.BodyHandlers.ofString());
        return new Answer(response.statusCode(), response.body());
    }

    <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        try {
            return http.send(request.build(), body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    Answer post(String token, String path, String body) {
        return send(
                request(token, "/api/v1/" + path).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Calls the route of a command. The names of the arguments alternate with their values. */
    @CanIgnoreReturnValue
    Answer call(String token, String command, Object... arguments) {
        Map<String, Object> named = new LinkedHashMap<>();
        for (int i = 0; i < arguments.length; i += 2) {
            named.put((String) arguments[i], arguments[i + 1]);
        }
        return call(request(token, ""), new Route(Operations.named(command).orElseThrow()), named);
    }

    /** Of a stream, it returns the first line. */
    Answer call(HttpRequest.Builder request, Route route, Map<String, Object> arguments) {
        if (route.method().equals("POST")) {
            request.uri(uri(route.path()))
                    .POST(HttpRequest.BodyPublishers.ofString(json(arguments)));
        } else {
            request.uri(uri(route.path() + "?" + query(arguments)));
        }
        HttpResponse<Stream<String>> response = send(request, HttpResponse.BodyHandlers.ofLines());
        try (Stream<String> lines = response.body()) {
            return new Answer(
                    response.statusCode(),
                    lines.limit(route.isStream() ? 1 : 2).collect(Collectors.joining()));
        }
    }

    /** With escapes, so that lone surrogates arrive. */
    private static String json(Map<String, Object> arguments) {
        return JSON.writeValueAsString(arguments);
    }

    private static String query(Map<String, Object> arguments) {
        return arguments.entrySet().stream()
                .flatMap(it ->
                        (it.getValue() instanceof List<?> many ? many : List.of(it.getValue()))
                                .stream()
                                        .map(value ->
                                                it.getKey()
                                                        + "="
                                                        + URLEncoder.encode(
                                                                value.toString(),
                                                                StandardCharsets.UTF_8)))
                .collect(Collectors.joining("&"));
    }

    /** The answer itself, or that of {@code task wait} when the task that it started has ended. */
    Answer awaited(String token, Answer answer) {
        if (answer.status() != 202) {
            return answer;
        }
        while (true) {
            Answer task = call(token, "task wait", "task", answer.json().get("task").asLong());
            if (!task.ok().path("state").asString().matches("waiting|running")) {
                return task;
            }
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
        administration.close();
        server.close();
    }
}
