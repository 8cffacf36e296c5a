package io.culver.accounts.source.oidc;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.culver.accounts.source.Loopback;
import io.culver.model.SignOnRefusal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/** HTTP requests to the identity provider, bounded in time, size and number. */
final class ProviderRequests implements AutoCloseable {
    /**
     * Time for one request. Front ends wait ten seconds for a login, which seldom needs more than
     * two.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    /** Concurrent requests. Further ones fail, as the provider is slower than logins arrive. */
    private static final int REQUESTS = 64;

    /** Largest response: the published keys of large providers take about 20 KiB. */
    private static final int RESPONSE_OCTETS = 512 * 1024;

    /** The statuses of a provider that is down, or of a proxy before it. */
    private static final Set<Integer> AWAY = Set.of(502, 503, 504);

    private final Semaphore places = new Semaphore(REQUESTS);
    private final HttpClient http;

    /** The provider was reached, but its response cannot be used. */
    static final class WrongResponse extends IOException {
        private static final long serialVersionUID = 1L;

        private final int status;

        WrongResponse(String text) {
            this(text, 200);
        }

        WrongResponse(String text, int status) {
            super(text);
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    ProviderRequests(SSLContext trust) {
        http =
                HttpClient.newBuilder()
                        .sslContext(trust)
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .connectTimeout(PATIENCE)
                        .build();
    }

    /** Whether tokens and keys are safe on the way: by TLS, or on this machine. */
    static boolean isSafe(URI address) {
        return "https".equals(address.getScheme())
                || ("http".equals(address.getScheme())
                        && address.getHost() != null
                        && Loopback.isHost(address.getHost()));
    }

    /** What the failure of a request, or of parsing its response, means for a login. */
    static SignOnRefusal cause(Exception failure) {
        for (Throwable it = failure; it != null; it = it.getCause()) {
            if (it instanceof CertificateException) {
                return SignOnRefusal.UNTRUSTED;
            }
        }
        boolean isAway =
                failure instanceof WrongResponse wrong
                        ? AWAY.contains(wrong.status())
                        : failure instanceof IOException;
        return isAway ? SignOnRefusal.UNREACHABLE : SignOnRefusal.PROVIDER_ERROR;
    }

    /** Sends a request, and returns the JSON object of the response. */
    Map<String, Object> send(HttpRequest.Builder request) throws IOException {
        return send(request, Set.of(200));
    }

    Map<String, Object> send(HttpRequest.Builder request, Set<Integer> statuses)
            throws IOException {
        HttpRequest complete = request.setHeader("Accept", "application/json").build();
        if (!isSafe(complete.uri())) {
            throw new WrongResponse(complete.uri() + " is not an https address");
        }
        if (!places.tryAcquire()) {
            throw new IOException("Too many concurrent requests to " + complete.uri());
        }
        try {
            HttpResponse<byte[]> response = await(complete);
            if (!statuses.contains(response.statusCode())) {
                throw new WrongResponse(
                        complete.uri() + " responds " + response.statusCode(),
                        response.statusCode());
            }
            return JSONObjectUtils.parse(new String(response.body(), StandardCharsets.UTF_8));
        } catch (ParseException e) {
            throw new WrongResponse(complete.uri() + " does not respond with JSON");
        } finally {
            places.release();
        }
    }

    /**
     * Also limits the time for the body of the response, unlike the timeout of {@link HttpRequest}.
     */
    private HttpResponse<byte[]> await(HttpRequest request) throws IOException {
        CompletableFuture<HttpResponse<byte[]>> response =
                http.sendAsync(
                        request,
                        BodyHandlers.limiting(BodyHandlers.ofByteArray(), RESPONSE_OCTETS));
        try {
            return response.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(request.uri() + " fails", e.getCause());
        } catch (TimeoutException e) {
            response.cancel(true);
            throw new IOException(request.uri() + " does not respond", e);
        } catch (InterruptedException e) {
            response.cancel(true);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
