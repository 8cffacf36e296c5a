package io.culver.jmap.login;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.culver.http.web.Request;
import io.culver.imap.base.HttpLogins;
import io.culver.jmap.core.JmapLimits;
import io.culver.jmap.core.RequestError;
import io.culver.mime.Charsets;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import io.culver.model.login.ProgramName;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;

/**
 * Checks the credential of each request. A known one costs no call, and failures are not
 * remembered. Thread-safe.
 */
public final class SharedLogins implements AutoCloseable {
    private static final Pattern AUTHORIZATION = Pattern.compile("(?i:(basic)|bearer) +(\\S+)");

    /** Marks a name and a password in a bearer token, for clients that cannot send Basic. */
    private static final String PASSWORD_TOKEN = "culver.";

    private final HttpLogins logins;
    private final Clock clock;
    private final RandomGenerator random;
    private final byte[] key;
    private final Map<String, SharedLogin> open = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());

    /** Simultaneous first requests share one login. */
    private final LoadingCache<String, Object> turns =
            Caffeine.newBuilder().weakValues().build(_ -> new Object());

    /**
     * Counts the rejected passwords for a user from an address. Each hides their earlier logins
     * from there, or a guesser could try any number: all would be rejected but the right one.
     */
    private final Cache<String, Long> rejections =
            Caffeine.newBuilder().maximumSize(JmapLimits.LOGINS).executor(Runnable::run).build();

    private record Password(String user, Secret secret) {}

    public SharedLogins(HttpLogins logins, Clock clock, RandomGenerator random) {
        this.logins = logins;
        this.clock = clock;
        this.random = random;
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        key = secret;
        var _ =
                timer.scheduleWithFixedDelay(
                        () ->
                                open.forEach((digest, it) -> {
                                    if (!it.lasts()) {
                                        drop(digest, it);
                                    }
                                }),
                        10,
                        10,
                        TimeUnit.SECONDS);
    }

    /** Fails with a {@link RequestError}, or with {@code UNAVAILABLE}. */
    public SharedLogin of(Request request) {
        Matcher header = AUTHORIZATION.matcher(request.header("authorization").orElse(""));
        if (!header.matches()) {
            throw new RequestError(401, "Send a credential by Basic or Bearer");
        }
        String address = request.client().getAddress().getHostAddress();
        Optional<Password> password = passwordIn(header);
        String place = digest(address + " " + password.map(Password::user).orElse(""));
        String digest =
                digest(
                        address
                                + " "
                                + password.map(_ -> rejections.getIfPresent(place))
                                + " "
                                + header.group());
        SharedLogin login;
        synchronized (turns.get(digest)) {
            login = open.get(digest);
            if (login == null || !login.useForRequest()) {
                if (login != null) {
                    drop(digest, login);
                }
                login =
                        new SharedLogin(
                                admit(header, password, place, request),
                                HexFormat.of().toHexDigits(random.nextInt()),
                                clock);
                open.put(digest, login);
            }
        }
        logins.pace(login.admitted());
        return login;
    }

    private void drop(String digest, SharedLogin login) {
        if (open.remove(digest, login)) {
            login.close();
        }
    }

    private HttpLogins.Admitted admit(
            Matcher header, Optional<Password> password, String place, Request request) {
        if (open.size() >= JmapLimits.LOGINS) {
            throw new RequestError(503, "This front end has too many logins");
        }
        var client =
                new HttpLogins.Client(
                        request.client(),
                        request.isSecure(),
                        request.header("user-agent")
                                .map(ProgramName::withoutFiller)
                                .orElse("JMAP"));
        try {
            return password.map(it -> logins.byPassword(it.user, it.secret, client))
                    .orElseGet(() -> logins.byToken(Secret.of(header.group(2)), client));
        } catch (MailException refusal) {
            if (refusal.error() == MailError.AUTHENTICATION_FAILED) {
                throw wrong();
            }
            if (refusal.has(Cause.TOO_MANY_ATTEMPTS)) {
                rejections.asMap().merge(place, 1L, Long::sum);
            }
            throw new RequestError(
                    refusal.error() == MailError.LIMIT ? 429 : 503,
                    String.valueOf(refusal.getMessage()));
        }
    }

    /** Absent for an access token. */
    private static Optional<Password> passwordIn(Matcher header) {
        String value = header.group(2);
        if (header.group(1) != null) {
            return Optional.of(decode(value, Base64.getDecoder()));
        }
        return value.startsWith(PASSWORD_TOKEN)
                ? Optional.of(
                        decode(value.substring(PASSWORD_TOKEN.length()), Base64.getUrlDecoder()))
                : Optional.empty();
    }

    private static Password decode(String encoded, Base64.Decoder decoder) {
        String[] parts;
        try {
            parts = new String(decoder.decode(encoded), StandardCharsets.ISO_8859_1).split(":", 2);
        } catch (IllegalArgumentException _) {
            throw wrong();
        }
        // Not all libraries send UTF-8, so the password keeps its octets.
        byte[] password = (parts.length == 2 ? parts[1] : "").getBytes(StandardCharsets.ISO_8859_1);
        String user =
                Charsets.decodeStrictly(parts[0].getBytes(StandardCharsets.ISO_8859_1), "UTF-8")
                        .orElse(parts[0]);
        return new Password(user, Secret.of(password));
    }

    private static RequestError wrong() {
        return new RequestError(401, "Authentication failed");
    }

    private String digest(String credential) {
        Mac mac = Sha256.hmac(key);
        return HexFormat.of().formatHex(mac.doFinal(credential.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        open.forEach(this::drop);
    }
}
