package io.culver.node.feature.spam;

import io.culver.model.DataSize;
import io.culver.proto.log.LogText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Teaches Rspamd, by {@code /learnspam} and {@code /learnham} of its controller. */
public final class Rspamd implements SpamFilter {
    private static final Pattern SUCCESS = Pattern.compile("\"success\"\\s*:\\s*true");

    /** What a header can carry. */
    private static final Pattern PASSWORD = Pattern.compile("[ -~]*");

    /** The controller's password; empty if it needs none. */
    @FunctionalInterface
    public interface Password {
        String read() throws IOException;
    }

    /** Rspamd's 204 has a body, against RFC 9110 §15.3.5. The JDK's client then fails with this. */
    private static final String NO_CONTENT_WITH_BODY =
            "unexpected content length header with 204 response";

    private record Answer(int status, String body) {}

    private final String controller;
    private final Password password;
    private final Duration timeout;
    private final HttpClient http;

    /**
     * Connects to nothing yet.
     *
     * @param password read for each lesson
     * @param timeout for one lesson
     */
    public Rspamd(URI controller, Password password, Duration timeout) {
        this.controller = controller.toString().replaceFirst("/+$", "");
        this.password = password;
        this.timeout = timeout;
        http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .build();
    }

    /** Whether the password can be sent: it has printable ASCII characters only. */
    public static boolean canSend(String password) {
        return PASSWORD.matcher(password).matches();
    }

    @Override
    public Outcome learn(Verdict verdict, String id, DataSize size, InputStream message)
            throws IOException {
        if (size.octets() == 0) {
            return Outcome.REFUSED;
        }
        URI address = URI.create(controller + "/learn" + verdict.word());
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address)
                        .header("Queue-Id", id)
                        .POST(
                                BodyPublishers.fromPublisher(
                                        BodyPublishers.ofInputStream(() -> message),
                                        size.octets()));
        String secret = password.read();
        if (!canSend(secret)) {
            throw new IOException("The password has characters other than printable ASCII");
        }
        if (!secret.isEmpty()) {
            request.header("Password", secret);
        }
        Answer response = await(request.build());
        return outcome(response.status(), response.body())
                .orElseThrow(() ->
                        new IOException(
                                "%s responds %s %s"
                                        .formatted(
                                                address,
                                                response.status(),
                                                shown(response.body()))));
    }

    /**
     * Absent unless the answer is about the message. A wrong password, path or server must lose no
     * lesson.
     */
    private static Optional<Outcome> outcome(int status, String body) {
        boolean isKnown =
                status == 208 || (status == 404 && body.contains("has been already learned"));
        if (isKnown || (status == 200 && SUCCESS.matcher(body).find())) {
            return Optional.of(Outcome.LEARNED);
        }
        // Too few or too many words, or the conditions for learning are not met: 422 from Rspamd
        // 4.3.5 on, and 204 before.
        boolean isRefused = status == 204 || status == 422 || status == 413;
        return isRefused ? Optional.of(Outcome.REFUSED) : Optional.empty();
    }

    /** Also limits the time for the bodies, unlike the timeout of {@link HttpRequest}. */
    private Answer await(HttpRequest request) throws IOException {
        Future<HttpResponse<String>> response =
                http.sendAsync(
                        request,
                        BodyHandlers.limiting(BodyHandlers.ofString(), SpamLimits.ANSWER_OCTETS));
        try {
            HttpResponse<String> whole = response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return new Answer(whole.statusCode(), whole.body());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException it
                    && NO_CONTENT_WITH_BODY.equals(it.getMessage())) {
                return new Answer(204, "");
            }
            throw new IOException(
                    request.uri() + " fails: " + shown(String.valueOf(e.getCause())), e);
        } catch (TimeoutException | CancellationException e) {
            throw new IOException(request.uri() + " does not respond", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted");
        } finally {
            response.cancel(true); // closes the connection, unless the response is complete
        }
    }

    private static String shown(String text) {
        return LogText.of(text.replace('"', '\''), SpamLimits.SHOWN_ANSWER);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
