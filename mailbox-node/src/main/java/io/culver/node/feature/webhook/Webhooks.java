package io.culver.node.feature.webhook;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.SickNeighbour;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.EventBatch;
import io.culver.node.feature.webhook.feed.EventCaller;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.runtime.probe.SlowCalls;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Calls the addresses of receivers, or of push services. Its clients are made when they are first
 * needed.
 */
public final class Webhooks implements EventCaller {
    private final OutsideAddresses outside;
    private final ExecutorService threads;
    private final Clock clock;
    private final ReceiverOwners owners;
    private final SlowCalls slowCalls;

    /** By whether they use TLS. */
    private final Map<Boolean, Poster> posters = new HashMap<>();

    private boolean isClosed;

    public Webhooks(OutsideAddresses outside, ExecutorService threads, Clock clock) {
        this.outside = outside;
        this.threads = threads;
        this.clock = clock;
        owners = new ReceiverOwners(clock);
        slowCalls = new SlowCalls(clock);
    }

    ReceiverOwners owners() {
        return owners;
    }

    /** Refuses an address early that could not be called now. Each connection is checked again. */
    public void requireAllowed(URI address) {
        try {
            var _ = new AllowedHosts(outside, hasTls(address)).resolve(address.getHost());
        } catch (UnknownHostException _) {
            throw new MailException(MailError.INVALID, "arguments.address: the host is unknown");
        } catch (MailException refusal) {
            throw refusal.withText("arguments.address: " + refusal.getMessage());
        }
    }

    private static boolean hasTls(URI address) {
        return address.getScheme().equals("https");
    }

    @Override
    public Optional<Refusal> call(EventReceiver receiver, EventBatch batch) {
        return post(receiver, SignedCall.of(Event.allOf(batch), receiver, clock.instant()));
    }

    Optional<Refusal> test(EventReceiver receiver) {
        return post(receiver, SignedCall.test(receiver, clock.instant()));
    }

    Optional<Refusal> post(EventReceiver receiver, SignedCall call) {
        Optional<Refusal> ended = owners.refusal(receiver);
        if (ended.isPresent()) {
            return ended;
        }
        byte[] body = call.body().getBytes(StandardCharsets.UTF_8);
        Supplier<Optional<Refusal>> post =
                () -> post(receiver.address().orElseThrow(), call.headers(), body);
        // One customer's server must not degrade the verdict for the whole cluster.
        return receiver.name().domain().isPresent()
                ? post.get()
                : slowCalls.time(
                        new SickNeighbour(SickNeighbour.Kind.SLOW_WEBHOOK, receiver.name().value()),
                        post);
    }

    /** The slow receivers of all domains. */
    public List<SickNeighbour> slowServers() {
        return slowCalls.servers();
    }

    /** As {@link #call}, with any body. */
    public Optional<Refusal> post(URI address, Map<String, String> headers, byte[] body) {
        Optional<Refusal> refusal = poster(hasTls(address)).post(address, headers, body);
        if (refusal.isPresent()) {
            requireOpen(); // then it is not the receiver's fault
        }
        return refusal;
    }

    private synchronized Poster poster(boolean hasTls) {
        requireOpen();
        return posters.computeIfAbsent(
                hasTls,
                _ ->
                        new Poster(
                                new AllowedHosts(outside, hasTls),
                                trusted(),
                                threads,
                                clock,
                                EventLimits.CALL_TIME));
    }

    private static SSLContext trusted() {
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the JVM's trust store cannot be read", e);
        }
    }

    private synchronized void requireOpen() {
        if (isClosed) {
            throw new CancellationException("The node is stopping");
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        posters.values().forEach(Poster::close);
    }
}
