package io.culver.testkit.bucket;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.culver.model.Octets;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Serves {@link FakeObjects} by as much of the S3 protocol as Culver uses. Checks the access key,
 * but no signature.
 */
public final class FakeS3 implements S3Server {
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d+)-(\\d+)");
    private static final int PAGE = 1000;

    private final FakeObjects objects;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();

    private volatile Transport transport = Transport.SOUND;
    private volatile Duration latency = Duration.ZERO;
    private volatile CountDownLatch resumed = new CountDownLatch(0);
    private final Map<String, String> settings = new ConcurrentHashMap<>();
    private volatile Predicate<String> isArchived = _ -> false;
    private final AtomicInteger slowDowns = new AtomicInteger();
    private volatile boolean isBusy;
    private volatile String sessionToken = "";

    /** What can go wrong between client and server. */
    public enum Transport {
        SOUND,
        /** Requests get no response until the transport changes. */
        HANGS,
        /** Connections are closed in the middle of an object. */
        BREAKS,
        /** Whole objects are returned instead of ranges. */
        IGNORES_RANGES
    }

    /** A bucket that loses only objects of less than a second, if at all. */
    public FakeS3() throws IOException {
        objects = new FakeObjects(Clock.systemUTC(), new SplittableRandom(), Duration.ofSeconds(1));
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
        server =
                HttpServer.create(
                        new InetSocketAddress(
                                InetAddress.ofLiteral("127.0.0.1"), ReservedPort.next()),
                        PAGE);
        server.setExecutor(threads);
        server.createContext("/", this::serve);
        server.start();
    }

    public FakeObjects objects() {
        return objects;
    }

    public synchronized void set(Transport next) {
        resumed.countDown();
        resumed = new CountDownLatch(next == Transport.HANGS ? 1 : 0);
        transport = next;
    }

    /**
     * Sets the response to a question about the bucket.
     *
     * @param question {@code lifecycle} or {@code versioning}
     * @param xml empty: the key may not ask
     */
    public void say(String question, String xml) {
        settings.put(question, xml);
    }

    /** Refuses to return the objects of these names, as AWS does once a rule has archived them. */
    public void archive(Predicate<String> names) {
        isArchived = names;
    }

    /**
     * Accepts only requests with this session token. It is also an STS, which returns a web
     * identity as the token.
     */
    public void requireSessionToken(String token) {
        sessionToken = token;
    }

    /** Responds to so many reads of mail with 503 SlowDown, as Ceph and AWS do. */
    public void slowDown(int reads) {
        slowDowns.set(reads);
    }

    /** Responds to each PUT with 429, or ends that. */
    public void setBusy(boolean isBusy) {
        this.isBusy = isBusy;
    }

    /** Adds a time to each request. */
    public void delay(Duration time) {
        latency = time;
    }

    /**
     * The requests since the last call that name an object in a folder, each as its method and that
     * name.
     */
    @CanIgnoreReturnValue
    public List<String> takeRequests() {
        return Stream.generate(requests::poll).takeWhile(Objects::nonNull).toList();
    }

    @Override
    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            resumed.await();
            Thread.sleep(latency);
            try {
                respond(exchange, body);
            } catch (FakeObjects.Refusal e) {
                send(
                        exchange,
                        e.status(),
                        text("<Error><Code>" + e.getMessage() + "</Code></Error>"));
            }
        } catch (InterruptedException _) {
            // The server is closing.
        }
    }

    private void respond(HttpExchange exchange, byte[] body)
            throws IOException, FakeObjects.Refusal {
        String[] path = exchange.getRequestURI().getPath().split("/", 3);
        if (exchange.getRequestMethod().equals("POST")) {
            assumeRole(exchange, body);
            return;
        }
        if (!header(exchange, "X-Amz-Security-Token").equals(sessionToken)) {
            throw new FakeObjects.Refusal(400, "ExpiredToken");
        }
        if (!header(exchange, "Authorization").contains("Credential=" + ACCESS_KEY + "/")) {
            throw new FakeObjects.Refusal(403, "InvalidAccessKeyId");
        }
        if (!path[1].equals(BUCKET)) {
            throw new FakeObjects.Refusal(404, "NoSuchBucket");
        }
        String name = path.length > 2 ? path[2] : "";
        if (name.contains("/")) {
            requests.add(exchange.getRequestMethod() + " " + name);
        }
        switch (name.isEmpty() ? "LIST" : exchange.getRequestMethod()) {
            case "LIST" -> describe(exchange);
            case "GET" -> {
                if (name.contains("/") && slowDowns.getAndUpdate(it -> Math.max(0, it - 1)) > 0) {
                    throw new FakeObjects.Refusal(503, "SlowDown");
                }
                get(exchange, name);
            }
            case "PUT" -> {
                if (isBusy) {
                    throw new FakeObjects.Refusal(429, "TooManyRequests");
                }
                objects.put(name, Octets.wrap(body));
                send(exchange, 200, new byte[0]);
            }
            case "DELETE" -> {
                objects.delete(name);
                send(exchange, 204, new byte[0]);
            }
            default -> throw new FakeObjects.Refusal(501, "NotImplemented");
        }
    }

    /** The JDK's server sets {@code Date} itself, so a wrong clock shows as S3 reports it. */
    private void get(HttpExchange exchange, String name) throws IOException, FakeObjects.Refusal {
        if (isArchived.test(name)) {
            throw new FakeObjects.Refusal(403, "InvalidObjectState");
        }
        Matcher range = RANGE.matcher(header(exchange, "Range"));
        boolean isRange = range.matches() && transport != Transport.IGNORES_RANGES;
        long offset = isRange ? Long.parseLong(range.group(1)) : 0;
        FakeObjects.Read read =
                objects.get(
                                name,
                                offset,
                                isRange
                                        ? Long.parseLong(range.group(2)) + 1 - offset
                                        : Long.MAX_VALUE)
                        .orElseThrow(() -> new FakeObjects.Refusal(404, "NoSuchKey"));
        if (read.time().isAfter(Instant.now().plusSeconds(900))) {
            throw new FakeObjects.Refusal(403, "RequestTimeTooSkewed");
        }
        byte[] octets = read.octets().shared();
        if (isRange && octets.length == 0) {
            throw new FakeObjects.Refusal(416, "InvalidRange");
        }
        var headers = exchange.getResponseHeaders();
        headers.add(
                "Last-Modified",
                DateTimeFormatter.RFC_1123_DATE_TIME.format(
                        read.modified().atOffset(ZoneOffset.UTC)));
        if (isRange) {
            headers.add(
                    "Content-Range",
                    "bytes " + offset + "-" + (offset + octets.length - 1) + "/" + read.size());
        }
        if (read.expires()) {
            headers.add("x-amz-expiration", "rule-id=\"old\"");
        }
        exchange.sendResponseHeaders(isRange ? 206 : 200, octets.length);
        exchange.getResponseBody()
                .write(
                        octets,
                        0,
                        transport == Transport.BREAKS ? octets.length / 2 : octets.length);
        exchange.getResponseBody().flush();
    }

    private void describe(HttpExchange exchange) throws IOException, FakeObjects.Refusal {
        String question = exchange.getRequestURI().getRawQuery().replace("=", "");
        String xml = settings.get(question);
        if (xml != null && xml.isEmpty()) {
            throw new FakeObjects.Refusal(403, "AccessDenied");
        }
        if (xml != null) {
            send(exchange, 200, text(xml));
        } else if (question.equals("lifecycle")) {
            throw new FakeObjects.Refusal(404, "NoSuchLifecycleConfiguration");
        } else if (question.equals("versioning")) {
            send(exchange, 200, text("<VersioningConfiguration/>"));
        } else {
            list(exchange);
        }
    }

    /** The keys are about to expire, so the client asks for each request. */
    private static void assumeRole(HttpExchange exchange, byte[] form) throws IOException {
        String token =
                new String(form, StandardCharsets.UTF_8)
                        .replaceAll(".*WebIdentityToken=(\\w+).*", "$1");
        send(
                exchange,
                200,
                text(
                        """
                        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                        <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey>
                        <SessionToken>%s</SessionToken><Expiration>%s</Expiration>
                        </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                        """
                                .formatted(
                                        ACCESS_KEY,
                                        SECRET_KEY,
                                        token,
                                        Instant.now().plusSeconds(30))));
    }

    private void list(HttpExchange exchange) throws IOException, FakeObjects.Refusal {
        Map<String, String> query = new HashMap<>();
        for (String pair : exchange.getRequestURI().getRawQuery().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            query.put(
                    parts[0],
                    parts.length > 1 ? URLDecoder.decode(parts[1], StandardCharsets.UTF_8) : "");
        }
        var rest =
                objects.list(query.getOrDefault("prefix", ""))
                        .tailMap(query.getOrDefault("continuation-token", ""), false);
        var page = rest.entrySet().stream().limit(PAGE).toList();
        var xml =
                new StringBuilder(
                        "<ListBucketResult><IsTruncated>"
                                + (rest.size() > PAGE)
                                + "</IsTruncated>");
        page.forEach(it ->
                xml.append(
                        "<Contents><Key>"
                                + it.getKey()
                                + "</Key><Size>"
                                + it.getValue()
                                + "</Size></Contents>"));
        if (rest.size() > PAGE) {
            xml.append(
                    "<NextContinuationToken>"
                            + page.getLast().getKey()
                            + "</NextContinuationToken>");
        }
        send(exchange, 200, text(xml + "</ListBucketResult>"));
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        server.stop(0);
    }
}
