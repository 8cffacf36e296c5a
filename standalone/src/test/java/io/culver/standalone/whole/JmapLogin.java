package io.culver.standalone.whole;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Base64;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A user at the JMAP port of a front end, which may be of the last release. */
record JmapLogin(int port, String name) {
    /** Returns the id of the blob. */
    String upload(String text) throws IOException, InterruptedException {
        var request = request("/jmap/upload/" + account()).POST(BodyPublishers.ofString(text));
        return json(request).required("blobId").asString();
    }

    String download(String blob) throws IOException, InterruptedException {
        return send(request("/jmap/download/%s/%s/blob?type=a%%2Fb".formatted(account(), blob)));
    }

    /** Calls a method of RFC 8620, and returns the arguments of its response. */
    JsonNode call(String method, String arguments) throws IOException, InterruptedException {
        String body =
                """
                {"using": ["urn:ietf:params:jmap:core"], "methodCalls": [["%s", %s, "a"]]}
                """
                        .formatted(method, arguments);
        JsonNode response =
                json(request("/jmap/api")
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString(body)))
                        .requiredAt("/methodResponses/0");
        assertEquals(method, response.path(0).asString(), response::toString);
        return response.path(1);
    }

    private String account() throws IOException, InterruptedException {
        JsonNode session = json(request("/.well-known/jmap"));
        return session.required("primaryAccounts").iterator().next().asString();
    }

    private HttpRequest.Builder request(String path) {
        byte[] login = (name + ":" + CulverProcess.PASSWORD).getBytes(UTF_8);
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }

    private static JsonNode json(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return JsonMapper.shared().readTree(send(request));
    }

    private static String send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertEquals(2, response.statusCode() / 100, response::body);
            return response.body();
        }
    }
}
