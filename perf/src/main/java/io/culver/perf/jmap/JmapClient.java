package io.culver.perf.jmap;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A user's client of any JMAP server, without TLS. Calls are JSON with bare names and single
 * quotes.
 */
public final class JmapClient {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(
                            JsonReadFeature.ALLOW_SINGLE_QUOTES,
                            JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
                    .build();
    private static final String MAIL = "urn:ietf:params:jmap:mail";
    private final String authorization;
    private final Duration patience;
    private final URI api;
    private final String account;
    private long nanos;

    /** Fetches the session. */
    public JmapClient(InetSocketAddress server, String user, String password, Duration patience)
            throws IOException {
        this.patience = patience;
        authorization = basic(user, password);
        URI address = URI.create("http://127.0.0.1:" + server.getPort() + "/.well-known/jmap");
        JsonNode session = parse(read(open(address)));
        api = address.resolve(session.path("apiUrl").asString());
        account = session.path("primaryAccounts").path(MAIL).asString();
    }

    static String basic(String user, String password) {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    private HttpURLConnection open(URI address) throws IOException {
        var http = (HttpURLConnection) address.toURL().openConnection();
        http.setConnectTimeout((int) patience.toMillis());
        http.setReadTimeout((int) patience.toMillis());
        http.setRequestProperty("Authorization", authorization);
        http.setRequestProperty("Accept", "application/json");
        return http;
    }

    private static byte[] read(HttpURLConnection http) throws IOException {
        try (InputStream body = http.getInputStream()) {
            return body.readAllBytes();
        }
    }

    /** A server that is killed can cut its response, which is a failure of the connection. */
    private static JsonNode parse(byte[] response) throws IOException {
        try {
            return JSON.readTree(response);
        } catch (JacksonException e) {
            throw new IOException(e);
        }
    }

    /**
     * The argument that takes the ids from an earlier call of the request, by that call's index.
     */
    public static String idsOf(int call, String method, String path) {
        return "'#ids': {resultOf: '" + call + "', name: '" + method + "', path: '" + path + "'}";
    }

    /**
     * Makes one request. Each call is a method, a space and its arguments. Returns the arguments of
     * the responses; an error has {@code type}.
     */
    public List<JsonNode> call(String... calls) throws IOException {
        byte[] request =
                JSON.writeValueAsBytes(
                        JSON.readTree(
                                IntStream.range(0, calls.length)
                                        .mapToObj(it ->
                                                "['"
                                                        + calls[it].replaceFirst(
                                                                " ",
                                                                "', {accountId: '"
                                                                        + account
                                                                        + "', ")
                                                        + "}, '"
                                                        + it
                                                        + "']")
                                        .collect(
                                                Collectors.joining(
                                                        ",",
                                                        "{using: ['urn:ietf:params:jmap:core', '"
                                                                + MAIL
                                                                + "'], methodCalls: [",
                                                        "]}"))));
        long begun = System.nanoTime();
        HttpURLConnection http = open(api);
        http.setDoOutput(true);
        http.setRequestProperty("Content-Type", "application/json");
        http.setFixedLengthStreamingMode(
                request.length); // otherwise Java repeats a request that got no response
        try (OutputStream body = http.getOutputStream()) {
            body.write(request);
        }
        byte[] response = read(http);
        nanos = System.nanoTime() - begun;
        return parse(response).path("methodResponses").valueStream().map(it -> it.path(1)).toList();
    }

    /** The same, but fails for an error. */
    @CanIgnoreReturnValue
    public List<JsonNode> require(String... calls) throws IOException {
        List<JsonNode> responses = call(calls);
        for (JsonNode it : responses) {
            if (it.has("type")) {
                throw new IOException("a call has failed: " + it);
            }
        }
        return responses;
    }

    /** How long the last request took. */
    double millis() {
        return nanos / 1e6;
    }
}
