package io.culver.node.feature.spam;

import io.culver.model.DataSize;
import io.culver.model.privacy.PrivateNetworks;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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

    private final String controller;
    private final Password password;
    private final RspamdCalls calls;

    /**
     * Connects to nothing yet.
     *
     * @param password read for each lesson
     * @param timeout for one lesson
     * @param networks where a controller without TLS may be
     */
    public Rspamd(URI controller, Password password, Duration timeout, PrivateNetworks networks) {
        this.controller = controller.toString().replaceFirst("/+$", "");
        this.password = password;
        calls = new RspamdCalls(controller, networks, timeout);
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
        Map<String, String> headers = new HashMap<>(Map.of("Queue-Id", id));
        String secret = password.read();
        if (!canSend(secret)) {
            throw new IOException("The password has characters other than printable ASCII");
        }
        if (!secret.isEmpty()) {
            headers.put("Password", secret);
        }
        RspamdCalls.Answer response = calls.post(address, headers, size, message);
        Optional<Outcome> outcome = outcome(response.status(), response.body());
        if (outcome.isEmpty()) {
            throw new IOException(
                    "%s responds %s %s"
                            .formatted(
                                    address,
                                    response.status(),
                                    RspamdCalls.shown(response.body())));
        }
        return outcome.get();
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

    @Override
    public void close() {
        calls.close();
    }
}
