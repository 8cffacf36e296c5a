package io.culver.standalone.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The few calls of the Kubernetes API that hooks need, in one namespace. A client library would be
 * loaded into each server for them.
 *
 * @param namespace the URL of its objects, ending in a slash
 */
record KubernetesApi(HttpClient client, String namespace, String token) {
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();

    static KubernetesApi ofThisPod() throws IOException, GeneralSecurityException {
        String host = System.getenv().getOrDefault("KUBERNETES_SERVICE_HOST", "");
        String namespace =
                "https://%s:%s/api/v1/namespaces/%s/"
                        .formatted(
                                host.contains(":") ? "[" + host + "]" : host,
                                System.getenv("KUBERNETES_SERVICE_PORT"),
                                Files.readString(ACCOUNT.resolve("namespace")).strip());
        return new KubernetesApi(
                HttpClient.newBuilder()
                        .sslContext(trusting(ACCOUNT.resolve("ca.crt")))
                        .connectTimeout(Duration.ofSeconds(10))
                        .build(),
                namespace,
                Files.readString(ACCOUNT.resolve("token")).strip());
    }

    static SSLContext trusting(Path pem) throws IOException, GeneralSecurityException {
        var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(pem)) {
            for (Certificate it :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                trusted.setCertificateEntry("trusted-" + trusted.size(), it);
            }
        }
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, managers.getTrustManagers(), null);
        return tls;
    }

    /** The same for the objects of an API group, such as {@code apps/v1}. */
    KubernetesApi group(String name) {
        return new KubernetesApi(
                client, namespace.replace("/api/v1/", "/apis/" + name + "/"), token);
    }

    /** Returns false, and changes nothing, if the object has changed since it was read. */
    boolean replace(String path, JsonNode object) throws IOException, InterruptedException {
        HttpRequest request =
                request(path)
                        .header("Content-Type", "application/json")
                        .PUT(HttpRequest.BodyPublishers.ofString(object.toString()))
                        .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() == 409) {
            return false;
        }
        var _ = body(response);
        return true;
    }

    /** Empty only if the API says that there is no such object. */
    Optional<JsonNode> find(String path) throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() == 404 ? Optional.empty() : Optional.of(body(response));
    }

    /** Fails if the object exists. */
    void create(String kind, Map<String, ?> object) throws IOException, InterruptedException {
        HttpRequest request =
                request(kind)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(object)))
                        .build();
        var _ = body(client.send(request, HttpResponse.BodyHandlers.ofString()));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(namespace + path))
                .timeout(PATIENCE)
                .header("Authorization", "Bearer " + token);
    }

    private static JsonNode body(HttpResponse<String> response) throws IOException {
        if (response.statusCode() / 100 != 2) {
            throw new IOException(
                    "Kubernetes answers " + response.statusCode() + ": " + response.body());
        }
        return parse(response.body());
    }

    /** Fails as a call does, so that it is repeated or reported like one. */
    static JsonNode parse(String json) throws IOException {
        try {
            return JSON.readTree(json);
        } catch (JacksonException e) {
            throw new IOException("Kubernetes returns invalid JSON: " + e.getOriginalMessage(), e);
        }
    }

    /**
     * Runs a line of the shell in Culver's container of a pod, and returns its output. Fails if the
     * line does.
     */
    String exec(String pod, String line) throws IOException {
        String query =
                "/exec?container=culver&stdout=true&stderr=true&command=sh&command=-ec&command="
                        + URLEncoder.encode(line, StandardCharsets.UTF_8);
        var streams = new Streams();
        try {
            client.newWebSocketBuilder()
                    .header("Authorization", "Bearer " + token)
                    .subprotocols("v4.channel.k8s.io")
                    .buildAsync(
                            URI.create(
                                    namespace.replaceFirst("http", "ws") + "pods/" + pod + query),
                            streams)
                    .thenCompose(_ -> streams.ended)
                    .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new IOException("cannot run a command in " + pod + ": " + e.getCause(), e);
        }
        if (!parse(streams.text(Streams.STATUS)).path("status").asString().equals("Success")) {
            throw new IOException(
                    "a command in " + pod + " has failed: " + streams.text(Streams.ERRORS));
        }
        return streams.text(Streams.OUTPUT);
    }

    /** Each message begins with the number of its stream. */
    private static final class Streams implements WebSocket.Listener {
        static final int OUTPUT = 1;
        static final int ERRORS = 2;
        static final int STATUS = 3;
        private static final int NONE = -1;

        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private final Map<Integer, String> texts = new ConcurrentHashMap<>();
        private int stream = NONE;

        String text(int number) {
            return texts.getOrDefault(number, "");
        }

        @Override
        public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer part, boolean isLast) {
            if (stream == NONE && part.hasRemaining()) {
                stream = part.get();
            }
            texts.merge(stream, StandardCharsets.UTF_8.decode(part).toString(), String::concat);
            if (isLast) {
                stream = NONE;
            }
            socket.request(1);
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            ended.complete(true);
            return ended;
        }

        @Override
        public void onError(WebSocket socket, Throwable failure) {
            ended.completeExceptionally(failure);
        }
    }
}
