package io.culver.perf.shapes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.perf.server.RunningSite;
import io.culver.perf.server.TestAccount;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One user with a client of each protocol. It counts the octets that it exchanges, and fails if the
 * server reports a fault of its own. Refusals are fine.
 */
final class Visitor implements AutoCloseable {
    static final String USER = "ada@example.org";
    static final String COLLEAGUE = "bob@example.org";

    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern FAULT = Pattern.compile("SERVERBUG|A fault of Culver");
    private static final List<String> CAPABILITIES =
            Stream.of("core", "mail", "submission", "vacationresponse")
                    .map(it -> "urn:ietf:params:jmap:" + it)
                    .toList();

    /** Where the server listens besides IMAP and LMTP. */
    record Ports(
            InetSocketAddress jmap,
            InetSocketAddress http,
            InetSocketAddress pop3,
            InetSocketAddress sieve) {}

    private final RunningSite site;
    private final Ports ports;
    private final String token;
    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .cookieHandler(new CookieManager())
                    .build();
    private final String account;
    private ImapClient imap;
    private long octets;

    Visitor(RunningSite site, Ports ports, String token) throws IOException, InterruptedException {
        this.site = site;
        this.ports = ports;
        this.token = token;
        imap = selecting();
        account =
                JSON.readTree(send(jmapRequest("/.well-known/jmap"), 0))
                        .path("primaryAccounts")
                        .path(CAPABILITIES.get(1))
                        .asString();
        page("/login", Map.of("name", USER, "password", TestAccount.PASSWORD));
    }

    private ImapClient selecting() {
        ImapClient client = site.logIn(USER);
        client.command("ENABLE UTF8=ACCEPT").orThrow();
        client.command("SELECT INBOX").orThrow();
        return client;
    }

    long octets() {
        return octets;
    }

    @CanIgnoreReturnValue
    private String received(String text) throws IOException {
        octets += text.length();
        if (FAULT.matcher(text).find()) {
            throw new IOException(
                    "the server has failed: " + text.substring(Math.max(0, text.length() - 200)));
        }
        return text;
    }

    /** A string of IMAP or ManageSieve. */
    static String literal(String text) {
        return "{" + text.getBytes(UTF_8).length + "+}\r\n" + text;
    }

    /**
     * Returns the tagged response. A NOOP follows, as many BAD responses in a row end a session.
     */
    @CanIgnoreReturnValue
    String imap(String command) throws IOException {
        octets += command.length();
        String status = imap.command(command, it -> octets += it.toString().length()).toString();
        imap.command("NOOP");
        return received(status);
    }

    /** Returns the reply. */
    @CanIgnoreReturnValue
    String deliver(String message) throws IOException {
        octets += message.length();
        try (var lmtp = new LmtpClient(site.lmtp())) {
            lmtp.greet();
            return received(lmtp.deliver(USER, message.getBytes(UTF_8)));
        }
    }

    /** Sends lines at once, and reads until the server has closed the connection. */
    private void converse(InetSocketAddress server, String lines) throws IOException {
        octets += lines.length();
        try (var socket = new Socket(server.getAddress(), server.getPort())) {
            socket.setSoTimeout(Math.toIntExact(ImapClient.TIMEOUT.toMillis()));
            Thread.startVirtualThread(() -> write(socket, lines));
            received(new String(socket.getInputStream().readAllBytes(), UTF_8));
        } catch (SocketException _) {
            // The server has refused the input, and not read the rest.
        }
    }

    private static void write(Socket socket, String lines) {
        try {
            socket.getOutputStream().write(lines.getBytes(UTF_8));
        } catch (IOException _) {
            // The reader learns of it.
        }
    }

    void lmtp(String lines) throws IOException {
        converse(site.lmtp(), "LHLO a\r\n" + lines + "\r\nQUIT\r\n");
    }

    void pop3(String lines) throws IOException {
        converse(
                ports.pop3,
                "USER %s\r\nPASS %s\r\n%s\r\nQUIT\r\n"
                        .formatted(USER, TestAccount.PASSWORD, lines));
    }

    void sieve(String lines) throws IOException {
        String plain = base64("\0" + USER + "\0" + TestAccount.PASSWORD);
        converse(
                ports.sieve,
                "AUTHENTICATE \"PLAIN\" \"%s\"\r\n%s\r\nLOGOUT\r\n".formatted(plain, lines));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static HttpRequest.Builder request(InetSocketAddress server, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getPort() + path))
                .timeout(ImapClient.TIMEOUT);
    }

    private HttpRequest.Builder jmapRequest(String path) {
        return request(ports.jmap, path)
                .header("Authorization", "Basic " + base64(USER + ":" + TestAccount.PASSWORD));
    }

    @CanIgnoreReturnValue
    private String send(HttpRequest.Builder request, int sent)
            throws IOException, InterruptedException {
        octets += sent;
        HttpResponse<String> response =
                http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return received(response.statusCode() == 500 ? "A fault of Culver: 500" : response.body());
    }

    private String post(HttpRequest.Builder request, String type, String body)
            throws IOException, InterruptedException {
        return send(
                request.header("Content-Type", type)
                        .POST(HttpRequest.BodyPublishers.ofString(body)),
                body.length());
    }

    /** Makes one call, and returns the arguments of its response. */
    @CanIgnoreReturnValue
    JsonNode jmap(String method, Map<String, ?> arguments)
            throws IOException, InterruptedException {
        Map<String, Object> all = new HashMap<>(arguments);
        all.put("accountId", account);
        String body =
                JSON.writeValueAsString(
                        Map.of(
                                "using",
                                CAPABILITIES,
                                "methodCalls",
                                List.of(List.of(method, all, "0"))));
        return JSON.readTree(post(jmapRequest("/jmap/api"), "application/json", body))
                .path("methodResponses")
                .path(0)
                .path(1);
    }

    /** Downloads a range of a blob. */
    void download(String blob, String range) throws IOException, InterruptedException {
        send(
                jmapRequest("/jmap/download/" + account + "/" + blob + "/file")
                        .header("Range", "bytes=" + range),
                0);
    }

    /** Requests JMAP's session with a further header. */
    void withHeader(String name, String value) throws IOException, InterruptedException {
        send(jmapRequest("/.well-known/jmap").setHeader(name, value), value.length());
        send(request(ports.http, "/timeline").setHeader(name, value), value.length());
    }

    /** Calls a route of the API that changes something. */
    void api(String route, Map<String, ?> arguments) throws IOException, InterruptedException {
        var _ = post(apiRequest(route), "application/json", JSON.writeValueAsString(arguments));
    }

    /** Calls one that reads. */
    void apiQuery(String route, Map<String, String> arguments)
            throws IOException, InterruptedException {
        String query = encoded(arguments);
        send(apiRequest(route + "?" + query), query.length());
    }

    private HttpRequest.Builder apiRequest(String route) {
        return request(ports.http, "/api/v1/" + route).header("Authorization", "Bearer " + token);
    }

    /** Sends a form of the console. */
    void page(String path, Map<String, String> fields) throws IOException, InterruptedException {
        var _ =
                post(
                        request(ports.http, path).header("Sec-Fetch-Site", "same-origin"),
                        "application/x-www-form-urlencoded",
                        encoded(fields));
    }

    /** Opens a page of the console. */
    void open(String path, Map<String, String> fields) throws IOException, InterruptedException {
        String query = encoded(fields);
        send(request(ports.http, path + "?" + query), query.length());
    }

    private static String encoded(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** Empties INBOX, in a new session. */
    void reset() throws IOException {
        imap.close();
        imap = selecting();
        imap("UID STORE 1:* +FLAGS.SILENT (\\Deleted)");
        imap("EXPUNGE");
    }

    @Override
    public void close() {
        imap.close();
        http.close();
    }
}
