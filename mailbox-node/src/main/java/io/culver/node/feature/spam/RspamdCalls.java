package io.culver.node.feature.spam;

import io.culver.model.DataSize;
import io.culver.model.privacy.Peer;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.proto.log.LogText;
import io.culver.runtime.Parallel;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.io.CloseMode;
import org.jspecify.annotations.Nullable;

/**
 * Posts messages to Rspamd's controller, each on a connection of its own. Without TLS, it connects
 * only to the addresses that {@link PrivateNetworks} returns, which the JDK's client cannot be made
 * to do. Thread-safe.
 */
final class RspamdCalls implements AutoCloseable {
    private static final int ANSWER_HEADERS = 100;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CloseableHttpClient http;
    private final Duration timeout;

    record Answer(int status, String body) {}

    private static final class PrivateAddresses extends SystemDefaultDnsResolver {
        private final PrivateNetworks networks;

        PrivateAddresses(PrivateNetworks networks) {
            this.networks = networks;
        }

        @Override
        public InetAddress[] resolve(String host) throws UnknownHostException {
            try {
                return networks.resolve(Peer.RSPAMD, host).toArray(InetAddress[]::new);
            } catch (IOException e) {
                throw new UnknownHostException(e.getMessage());
            }
        }
    }

    /**
     * @param timeout for a whole call
     */
    RspamdCalls(URI controller, PrivateNetworks networks, Duration timeout) {
        this.timeout = timeout;
        Http1Config bounds =
                Http1Config.custom()
                        .setMaxLineLength(SpamLimits.ANSWER_OCTETS)
                        .setMaxHeaderCount(ANSWER_HEADERS)
                        .build();
        ConnectionConfig times =
                ConnectionConfig.custom()
                        .setConnectTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .setSocketTimeout(2 * (int) timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .build();
        var connections =
                PoolingHttpClientConnectionManagerBuilder.create()
                        .setConnectionFactory(
                                ManagedHttpClientConnectionFactory.builder()
                                        .http1Config(bounds)
                                        .build())
                        .setDefaultConnectionConfig(times)
                        .setMaxConnTotal(Integer.MAX_VALUE) // the callers take turns
                        .setMaxConnPerRoute(Integer.MAX_VALUE);
        if (!controller.getScheme().equals("https")) {
            connections.setDnsResolver(new PrivateAddresses(networks));
        }
        http = HttpClients.createMinimal(connections.build());
    }

    Answer post(URI address, Map<String, String> headers, DataSize size, InputStream message)
            throws IOException {
        var request = new HttpPost(address);
        headers.forEach(request::setHeader);
        request.setHeader(HttpHeaders.CONNECTION, "close");
        request.setEntity(new InputStreamEntity(message, size.octets(), null));
        try {
            Future<Answer> answer =
                    Parallel.begin(threads, () -> exchange(HttpHost.create(address), request));
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(address + " fails: " + reason(e.getCause()), e);
        } catch (TimeoutException | RejectedExecutionException e) {
            throw new IOException(address + " does not respond", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted");
        } finally {
            request.cancel(); // closing the response would read all of it
        }
    }

    private Answer exchange(HttpHost host, HttpPost request) throws IOException {
        ClassicHttpResponse response = http.executeOpen(host, request, null);
        HttpEntity entity = response.getEntity();
        byte[] body =
                entity == null
                        ? new byte[0]
                        : entity.getContent().readNBytes(SpamLimits.ANSWER_OCTETS + 1);
        if (body.length > SpamLimits.ANSWER_OCTETS) {
            throw new IOException("the answer is too long");
        }
        return new Answer(response.getCode(), new String(body, StandardCharsets.UTF_8));
    }

    /** Other messages than the resolver's may quote what the server sent. */
    private static String reason(@Nullable Throwable failure) {
        return failure instanceof UnknownHostException
                ? "no usable address: " + failure.getMessage()
                : shown(String.valueOf(failure));
    }

    /** A server's text, for the log. */
    static String shown(String text) {
        return LogText.of(text.replace('"', '\''), SpamLimits.SHOWN_ANSWER);
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
        threads.shutdownNow();
    }
}
