package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.http.web.HttpLimits;
import io.culver.model.MailException;
import io.culver.runtime.memory.TransferMemory;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.http.ServedApi.Answer;
import io.culver.standalone.server.LoggedLines;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients of the API get for good and bad requests. */
@Tag("slow")
class HttpApiTest {
    private static final int MANAGEMENT_PORT = ReservedPort.next();
    private static final String LARGE =
            " ".repeat(HttpLimits.SMALL_JSON_OCTETS) + "{\"script\":\"keep;\"}";

    @TempDir private static Path data;
    private static ServedApi api;
    private static String token;
    private static SelfSignedCertificate certificate;

    private final LoggedLines log = new LoggedLines("TEXT");

    @BeforeAll
    static void start() throws IOException {
        certificate = SelfSignedCertificate.in(data, Instant.now());
        api =
                new ServedApi(
                        data,
                        Map.of(
                                "culver.imap.certificate",
                                certificate.certificate().toString(),
                                "culver.imap.key",
                                certificate.key().toString(),
                                "culver.limits.login-delay",
                                "0s",
                                "culver.management.enabled",
                                true,
                                "culver.management.port",
                                MANAGEMENT_PORT));
        token = api.administrator("panel", false, false);
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    @BeforeEach
    void listen() {
        log.listen();
    }

    @AfterEach
    void leave() {
        log.leave();
    }

    @ParameterizedTest
    @CsvSource({"application/vnd.api+json; charset=utf-8, suffix", "text/json, text"})
    void takesEachTypeOfJsonAsArguments(String type, String name) throws InterruptedException {
        String arguments = "{\"account\":\"%s@json.example\",\"none\":true}".formatted(name);
        var request =
                api.request(token, "/api/v1/account/add")
                        .setHeader("Content-Type", type)
                        .POST(HttpRequest.BodyPublishers.ofString(arguments));
        assertEquals(200, api.send(request).status());
    }

    @Test
    void addsAnAccountOnceAndLogsWhoDid() throws InterruptedException {
        var request =
                api.request(token, "/api/v1/account/add")
                        .header("X-Forwarded-For", "198.51.100.1, 192.0.2.7")
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        "{\"account\":\"a+b@ü.example\",\"password\":\"correct horse\"}"));

        assertEquals(200, api.send(request).status());
        log.await(
                "source.ip=\"192.0.2.7\"",
                "add-account",
                "success",
                "user.name=\"panel\"",
                "user.target.name=\"a+b@ü.example\"");
        assertProblem(409, "ALREADY_EXISTS", api.send(request));

        assertEquals(
                "a+b@ü.example",
                api.call(token, "account show", "account", "A+B@xn--tda.example")
                        .ok()
                        .get("account")
                        .asString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"account":"ada","alias":"b","until":1} | /until   | until: unknown
                    {"account":"ada","alias":7}             | /alias   | alias: must be a string
                    {"alias":"b"}                           | /account | account: missing
                    {"account":"a b","alias":"b"}           | /account | has a character that is not allowed
                    {"account":"a","account":"b"}           | /account | given twice
                    {"account":"ada",}                      | ''       | (line 1, column 18)
                    {"account":"ada","alias":"b"} {}        | ''       | must be a single object
                    []                                      | ''       | must be an object
                    """)
    void namesThePlaceOfAMistake(String body, String pointer, String detail) {
        Answer answer = api.post(token, "account/alias", body);

        assertProblem(400, "INVALID", answer);
        assertTrue(answer.json().get("detail").asString().contains(detail), answer.body());
        assertEquals(pointer, answer.json().at("/errors/0/pointer").asString());
    }

    @Test
    void refusesWrongRequests() {
        assertEquals(
                "/limit",
                get("/api/v1/account/list?limit=many").json().at("/errors/0/pointer").asString());
        assertEquals(
                "/limit",
                get("/api/v1/account/list?limit=1001").json().at("/errors/0/pointer").asString());
        assertEquals(
                "/colour",
                get("/api/v1/account/list?colour=red").json().at("/errors/0/pointer").asString());
        assertProblem(405, "WRONG_METHOD", get("/api/v1/account/disable?account=ada"));
        assertProblem(404, "NO_SUCH_ROUTE", get("/api/v1/account/freeze"));
        assertProblem(404, "NO_SUCH_ROUTE", api.post(token, "console/login", "{}"));
        assertProblem(
                413,
                "TOO_BIG",
                api.post(token, "account/alias", " ".repeat(HttpLimits.JSON_OCTETS + 1)));
        assertProblem(400, "INVALID", api.post(token, "account/alias", "[".repeat(100_000)));
        assertProblem(
                400,
                "INVALID",
                api.send(
                        api.request(token, "/api/v1/account/alias")
                                .POST(
                                        HttpRequest.BodyPublishers.ofByteArray(
                                                new byte[] {'{', -1}))));
    }

    @ParameterizedTest
    @CsvSource({
        "2999-01-01T01:00:00+0100",
        "2999-01-01T01:00:00.000000+01:00",
        "2999-01-01T00:00:00Z"
    })
    void readsTimesAsClientsWriteThem(String time) {
        api.call(token, "administrator add", "name", time, "expires", time).ok();

        assertEquals(
                Set.of("2999-01-01T00:00:00Z"),
                Set.copyOf(
                        api.call(token, "administrator list").ok().findValuesAsString("expires")));
    }

    @Test
    void keepsManagementOffThePort() {
        assertTrue(
                api.send(
                                HttpRequest.newBuilder(
                                        URI.create(
                                                "http://127.0.0.1:" + MANAGEMENT_PORT + "/health")))
                        .body()
                        .contains("UP"));
        assertEquals(
                404,
                api.send(
                                HttpRequest.newBuilder(
                                        URI.create(
                                                "http://127.0.0.1:"
                                                        + MANAGEMENT_PORT
                                                        + "/openapi.json")))
                        .status());
        assertFalse(get("/health").body().contains("UP"));
        assertFalse(get("/prometheus").body().contains("jvm_"));
    }

    @Test
    void endsATokenAtOnce() {
        String other = api.administrator("leaves", false, false);
        assertEquals("leaves", api.call(other, "caller show").ok().get("name").asString());

        api.call(token, "administrator remove", "name", "leaves").ok();

        assertProblem(401, "AUTHENTICATION_FAILED", api.call(other, "caller show"));
    }

    @Test
    void endsALoginToTheConsoleWithThePassword() {
        api.call(token, "account add", "account", "user", "hash", ServedApi.HASH).ok();
        String app =
                api.call(token, "account app-password add", "account", "user", "name", "phone")
                        .ok()
                        .get("password")
                        .asString();
        assertThrows(MailException.class, () -> api.logIn("user", app));
        String login = api.logIn("user", ServedApi.PASSWORD);
        api.call(login, "account show", "account", "user").ok();

        api.call(token, "account password", "account", "user", "hash", "{PLAIN}another").ok();

        assertProblem(401, "AUTHENTICATION_FAILED", api.call(login, "caller show"));
    }

    @Test
    void forgetsTheLoginsOfADeletedAccount() {
        String id =
                api.call(token, "account add", "account", "gone", "hash", ServedApi.HASH)
                        .ok()
                        .get("id")
                        .asString();
        String login = api.logIn("gone", ServedApi.PASSWORD);
        Registry registry = api.server.node().orElseThrow().core().accounts().store().registry();
        assertEquals(1, registry.list("console/" + id, "", 9).size());

        api.call(token, "account delete", "account", "gone").ok();

        assertProblem(401, "AUTHENTICATION_FAILED", api.call(login, "caller show"));
        assertEquals(List.of(), registry.list("console/" + id, "", 9));
    }

    @Test
    void returnsALargeFile() {
        byte[] octets = new byte[20 << 20];
        new SplittableRandom(1).nextBytes(octets);
        var upload =
                api.request(token, "/api/v1/file/upload?name=%22%0D%0A%C3%BC.bin")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(octets));
        String key = api.send(upload).ok().get("file").asString();

        HttpResponse<byte[]> file =
                api.send(
                        api.request(token, "/api/v1/file/download?file=" + key),
                        HttpResponse.BodyHandlers.ofByteArray());

        assertArrayEquals(octets, file.body());
        assertTrue(
                file.headers()
                        .firstValue("Content-Disposition")
                        .orElseThrow()
                        .matches("attachment; filename\\*=UTF-8''[\\w%.]+%C3%BC.bin"));
        api.call(token, "file delete", "file", key).ok();
        assertProblem(400, "INVALID", get("/api/v1/file/download?file=" + key));
    }

    @Test
    void takesAFileOfAccountsAsTheBody() {
        String lines = "account,hash\nfile-1,{PLAIN}a\nfile 2,{PLAIN}b\n";
        var request =
                api.request(token, "/api/v1/account/add?domain=file.example")
                        .header("Content-Type", "text/csv")
                        .POST(HttpRequest.BodyPublishers.ofString(lines));

        Answer started = api.send(request);

        assertEquals(202, started.status(), started.body());
        assertEquals(
                3, api.awaited(token, started).json().at("/result/file/refusals/0/line").asInt());
    }

    @Test
    void takesTheKeyOfAFileInTheQuery() {
        String key =
                api.post(token, "file/upload", "account,hash\nby-key,{PLAIN}a\n")
                        .ok()
                        .get("file")
                        .asString();
        Answer task = api.awaited(token, api.post(token, "account/add?from=" + key, ""));
        assertEquals(1, task.json().at("/result/added").asInt(), task.body());
    }

    @Test
    void readsLargeArgumentsOnlyForATokenAndSlowOnesHoldUpNobody() throws IOException {
        TransferMemory memory = TransferMemory.OF_THIS_PROCESS;
        List<Socket> slow = new ArrayList<>();
        try {
            assertEquals("HTTP/1.1 401", status(beginLargeCall("wrong", slow)));
            for (int i = 0; i < 10; i++) {
                var _ = beginLargeCall(token, slow);
            }
            eventually(() -> memory.used() >= 10L * 4 * HttpLimits.SMALL_JSON_OCTETS);

            api.post(token, "sieve/check", LARGE).ok();
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
        eventually(() -> memory.used() == 0);
    }

    /** Sends a part of the body, and then nothing. */
    private static Socket beginLargeCall(String bearer, List<Socket> all) throws IOException {
        Socket socket =
                sent(
                        "POST /api/v1/sieve/check",
                        bearer,
                        "Content-Length: 2000000\r\n\r\n"
                                + " ".repeat(HttpLimits.SMALL_JSON_OCTETS + 9));
        all.add(socket);
        return socket;
    }

    private static Socket sent(String target, String bearer, String rest) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), api.uri("/").getPort());
        String head = target + " HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + bearer + "\r\n";
        socket.getOutputStream().write((head + rest).getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
    }

    @Test
    void storesNoFileWithAMalformedChunk() throws IOException {
        String own = api.administrator("chunks", false, false);
        try (Socket socket =
                sent(
                        "POST /api/v1/file/upload",
                        own,
                        "Transfer-Encoding: chunked\r\n\r\n1\r\na\r\nzz\r\n")) {
            assertEquals("", status(socket));
        }
        assertEquals(0, api.call(own, "file clear").ok().get("files").asInt());
    }

    @Test
    void refusesAQueryThatIsNotEncoded() throws IOException {
        try (Socket socket = sent("GET /api/v1/account/find?text=ü", token, "\r\n")) {
            assertEquals("HTTP/1.1 400", status(socket));
        }
    }

    @Test
    void leavesFilesOutOfTheArgumentsOfATask() {
        Answer task = api.awaited(token, api.post(token, "account/unpack?file=a", "text"));
        assertEquals(
                "{\"replace\":false,\"keepRights\":false,\"takeCredentials\":false,\"asPacked\":false}",
                task.json().path("arguments").toString());
    }

    /** A pattern that backtracks would take hours, before the token is checked. */
    @Test
    void refusesALongAddress() {
        assertProblem(
                400,
                "INVALID",
                api.call(token, "limit release", "target", ":".repeat(2_000_000) + "\n"));
    }

    /** Between processes, it must fit into the trailers. */
    @Test
    void shortensARefusalThatQuotesAnArgument() {
        api.call(token, "account add", "account", "pop", "none", true).ok();
        Answer answer =
                api.call(
                        token,
                        "account uidls",
                        "account",
                        "pop",
                        "uidls",
                        List.of("x".repeat(9000)));
        assertTrue(
                answer.json()
                        .path("detail")
                        .asString()
                        .matches("x{400}\\.{3}x{1,400}: give UID=UIDL.*"),
                answer.body());
    }

    @Test
    void servesTlsOnTheSamePort() throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(certificate.certificate())) {
            trusted.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        URI uri =
                URI.create(
                        api.uri("/api/v1/caller/show")
                                .toString()
                                .replace("http://127.0.0.1", "https://localhost"));

        try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            assertEquals(
                    200,
                    client.send(
                                    api.request(token, "").uri(uri).build(),
                                    HttpResponse.BodyHandlers.discarding())
                            .statusCode());
        }
    }

    @Test
    void needsACertificateBeyondLoopback(@TempDir Path other) {
        var refusal =
                assertThrows(
                        ConfigurationException.class,
                        () ->
                                new ServedApi(
                                        other,
                                        Map.of(
                                                "culver.store",
                                                "memory",
                                                "culver.http.address",
                                                "0.0.0.0",
                                                "culver.http.trusted-proxies",
                                                "")));

        assertTrue(String.valueOf(refusal.getMessage()).contains("HTTP needs TLS"));
    }

    private static Answer get(String path) {
        return api.send(api.request(token, path));
    }

    private static void assertProblem(int status, String code, Answer answer) {
        assertEquals(
                status + " " + code,
                answer.status() + " " + answer.json().path("code").asString(),
                answer.body());
    }
}
