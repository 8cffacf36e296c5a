package io.culver.node.feature.webhook;

import io.culver.model.MailException;
import io.culver.node.feature.webhook.feed.EventCaller.Refusal;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.runtime.Parallel;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.ClientTlsStrategyBuilder;
import org.apache.hc.client5.http.utils.DateUtils;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;

/**
 * Posts over HTTP/1.1, without redirects, proxies or cookies. It connects only to addresses that
 * its resolver has returned, which the JDK's client cannot be made to do. Thread-safe.
 */
final class Poster implements AutoCloseable {
    /** Of a response's body, which is read only to keep the connection; and of each header line. */
    static final int RESPONSE_OCTETS = 8 << 10;

    static final int RESPONSE_HEADERS = 100;

    private final CloseableHttpClient http;
    private final ExecutorService threads;
    private final Clock clock;
    private final Duration timeout;

    /**
     * Connects to nothing yet.
     *
     * @param timeout for a whole call
     */
    Poster(
            AllowedHosts hosts,
            SSLContext tls,
            ExecutorService threads,
            Clock clock,
            Duration timeout) {
        this.threads = threads;
        this.clock = clock;
        this.timeout = timeout;
        var resolver =
                new SystemDefaultDnsResolver() {
                    @Override
                    public InetAddress[] resolve(String host) throws UnknownHostException {
                        return hosts.resolve(host).toArray(InetAddress[]::new);
                    }
                };
        Http1Config bounds =
                Http1Config.custom()
                        .setMaxLineLength(RESPONSE_OCTETS)
                        .setMaxHeaderCount(RESPONSE_HEADERS)
                        .build();
        int most = EventLimits.RECEIVERS * (EventLimits.SENDERS + 1);
        // Half of the time, so that a second address of the host is tried.
        ConnectionConfig times =
                ConnectionConfig.custom()
                        .setConnectTimeout(timeout.toMillis() / 2, TimeUnit.MILLISECONDS)
                        .setSocketTimeout(2 * (int) timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .setValidateAfterInactivity(1, TimeUnit.SECONDS)
                        .build();
        http =
                HttpClients.createMinimal(
                        PoolingHttpClientConnectionManagerBuilder.create()
                                .setDnsResolver(resolver)
                                .setTlsSocketStrategy(
                                        ClientTlsStrategyBuilder.create()
                                                .setSslContext(tls)
                                                .buildClassic())
                                .setConnectionFactory(
                                        ManagedHttpClientConnectionFactory.builder()
                                                .http1Config(bounds)
                                                .build())
                                .setDefaultConnectionConfig(times)
                                .setMaxConnTotal(most)
                                .setMaxConnPerRoute(most)
                                .build());
    }

    Optional<Refusal> post(URI address, Map<String, String> headers, byte[] body) {
        var request = new HttpPost(address);
        headers.forEach(request::setHeader);
        request.setHeader(HttpHeaders.USER_AGENT, "Culver");
        request.setEntity(new ByteArrayEntity(body, ContentType.APPLICATION_JSON));
        Future<Optional<Refusal>> response =
                Parallel.begin(threads, () -> exchange(HttpHost.create(address), request));
        try {
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return refusal(reason(Objects.requireNonNullElse(e.getCause(), e)));
        } catch (TimeoutException _) {
            request.cancel();
            return refusal("no response within %s ms".formatted(timeout.toMillis()));
        } catch (InterruptedException _) {
            request.cancel();
            Thread.currentThread().interrupt();
            return refusal("interrupted");
        }
    }

    private Optional<Refusal> exchange(HttpHost host, HttpPost request) throws IOException {
        ClassicHttpResponse response = http.executeOpen(host, request, null);
        try {
            HttpEntity body = response.getEntity();
            if (body != null) {
                var _ =
                        body.getContent()
                                .readNBytes(RESPONSE_OCTETS); // its end releases the connection
            }
        } finally {
            request.cancel(); // closing the response would read all of it
        }
        int status = response.getCode();
        return status / 100 == 2
                ? Optional.empty()
                : Optional.of(Refusal.ofStatus(status, retryAfter(response)));
    }

    /** {@code Retry-After = HTTP-date / delay-seconds} RFC 9110 §10.2.3 */
    private Duration retryAfter(ClassicHttpResponse response) {
        Header header = response.getFirstHeader(HttpHeaders.RETRY_AFTER);
        String value = header == null ? "" : header.getValue();
        if (value.matches("[0-9]{1,9}")) {
            return Duration.ofSeconds(Long.parseLong(value));
        }
        Instant time = DateUtils.parseStandardDate(value);
        return time == null ? Duration.ZERO : Duration.between(clock.instant(), time);
    }

    /** Messages of other exceptions may quote what the server sent. */
    private static String reason(Throwable failure) {
        return switch (failure) {
            case MailException it -> String.valueOf(it.getMessage());
            case UnknownHostException _ -> "the host is unknown";
            case ConnectException _, ConnectTimeoutException _ -> "no connection";
            case SSLException it -> "TLS failed: " + it.getMessage();
            default -> "no valid response: " + failure.getClass().getSimpleName();
        };
    }

    private static Optional<Refusal> refusal(String reason) {
        return Optional.of(Refusal.of(reason));
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
