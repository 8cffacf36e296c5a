package io.culver.accounts.source.oidc;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import io.culver.accounts.source.Outage;
import io.culver.accounts.source.oidc.ProviderRequests.WrongResponse;
import io.culver.model.SignOnRefusal;
import io.culver.model.time.Clocks;
import io.culver.runtime.Parallel;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * What the identity provider publishes: its endpoints and signature keys. They are read at the
 * first login, and again at a login when they are old or a token has an unknown key. While the
 * provider does not respond, known keys stay valid. OpenID Connect Discovery 1.0 §4
 */
final class ProviderMetadata implements JWKSource<SecurityContext> {
    /** Age from which the next login causes the metadata and keys to be read again. */
    private static final Duration AGE = Duration.ofMinutes(10);

    /** Shortest time between two attempts, as anybody can send tokens with unknown keys. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Published NOTHING =
            new Published(Map.of(), new JWKSet(), Instant.EPOCH, Optional.empty());

    private final URI issuer;
    private final ProviderRequests requests;
    private final Clock clock;
    private final Outage outage;
    private final Semaphore reading = new Semaphore(1, true);
    private volatile Published last = NOTHING;

    ProviderMetadata(URI issuer, ProviderRequests requests, Clock clock, Outage outage) {
        this.issuer = issuer;
        this.requests = requests;
        this.clock = Clocks.neverBack(clock);
        this.outage = outage;
    }

    /** Returns the keys that may have signed a token. Fails with {@code UNAVAILABLE}. */
    @Override
    public List<JWK> get(JWKSelector selector, @Nullable SecurityContext context) {
        Published known = last;
        List<JWK> keys = selector.select(known.keys());
        if (keys.isEmpty()) {
            Published newest = readAgain();
            keys = selector.select(newest.keys());
            if (keys.isEmpty() && newest.failure().isPresent()) {
                throw newest.failure().get().refusal();
            }
        } else if (isDue(known, known.failure().isEmpty() ? AGE : INTERVAL)
                && reading.tryAcquire()) {
            Parallel.detach("serves later logins", Parallel.NEW_THREADS, this::replace);
        }
        return keys;
    }

    /**
     * Returns one of the provider's endpoints, by its name in the metadata. Fails with {@code
     * UNAVAILABLE} if that cannot be read.
     */
    URI endpoint(String name) throws IOException {
        Published known = last;
        Published published = known.metadata().containsKey(name) ? known : readAgain();
        if (published.metadata().get(name) instanceof String address) {
            return URI.create(address);
        }
        if (published.failure().isPresent()) {
            throw published.failure().get().refusal();
        }
        throw new WrongResponse("The metadata of " + issuer + " has no " + name);
    }

    /**
     * Fails with {@code UNAVAILABLE} unless the provider responds now. Simultaneous callers share
     * one attempt, so that strangers cause one request at a time.
     */
    void requireReachable() {
        Published known = last;
        reading.acquireUninterruptibly();
        Published newest = last;
        if (newest.tried().equals(known.tried())) {
            newest = replace();
        } else {
            reading.release();
        }
        // Despite another error, such as a rate limit, the known endpoints may work.
        Optional<SignOnRefusal> cause =
                newest.failure().filter(it -> it != SignOnRefusal.PROVIDER_ERROR);
        if (cause.isPresent()) {
            throw cause.get().refusal();
        }
    }

    /** Whether a user has another {@code sub} for each client. OpenID Connect Core 1.0 §8 */
    boolean hasOnlyPairwiseSubjects() {
        return last.metadata().get("subject_types_supported") instanceof List<?> types
                && !types.contains("public");
    }

    /** An endpoint that providers need not have. The metadata must have been read. */
    Optional<URI> optionalEndpoint(String name) {
        return last.metadata().get(name) instanceof String address
                ? Optional.of(URI.create(address))
                : Optional.empty();
    }

    /**
     * Whether an endpoint takes a client's secret only in the form. RFC 6749 §2.3.1, RFC 8414 §2
     */
    boolean needsSecretInForm(String endpoint) {
        return last.metadata().get(endpoint + "_auth_methods_supported") instanceof List<?> methods
                && methods.contains("client_secret_post")
                && !methods.contains("client_secret_basic");
    }

    /**
     * Reads the metadata, unless there was an attempt in the last ten seconds. Waits for an attempt
     * that is under way.
     */
    private Published readAgain() {
        reading.acquireUninterruptibly();
        if (isDue(last, INTERVAL)) {
            return replace();
        }
        reading.release();
        return last;
    }

    private boolean isDue(Published published, Duration age) {
        return !clock.instant().isBefore(published.tried().plus(age));
    }

    /**
     * Reads the metadata and keys. The caller must hold the permit of {@code reading}, which this
     * releases.
     */
    private Published replace() {
        Published known = last;
        Published newest = known;
        try {
            newest = read();
            outage.end();
        } catch (IOException | ParseException | IllegalArgumentException e) {
            var failure = Optional.of(ProviderRequests.cause(e));
            newest = new Published(known.metadata(), known.keys(), clock.instant(), failure);
            outage.begin(e);
        } finally {
            last = newest;
            reading.release();
        }
        return newest;
    }

    private Published read() throws IOException, ParseException {
        String path =
                issuer.toString().replaceFirst("/$", "") + "/.well-known/openid-configuration";
        Map<String, Object> metadata = read(path);
        if (!issuer.toString().equals(metadata.get("issuer"))) {
            throw new WrongResponse(path + " is of the issuer " + metadata.get("issuer"));
        }
        if (!(metadata.get("jwks_uri") instanceof String keys)) {
            throw new WrongResponse(path + " names no keys");
        }
        return new Published(metadata, JWKSet.parse(read(keys)), clock.instant(), Optional.empty());
    }

    private Map<String, Object> read(String address) throws IOException {
        return requests.send(HttpRequest.newBuilder(URI.create(address)));
    }

    /**
     * The result of the last attempt.
     *
     * @param failure present if it failed; then the metadata and keys are those known before
     */
    private record Published(
            Map<String, Object> metadata,
            JWKSet keys,
            Instant tried,
            Optional<SignOnRefusal> failure) {}
}
