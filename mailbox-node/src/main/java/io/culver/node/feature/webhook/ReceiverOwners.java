package io.culver.node.feature.webhook;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.time.Clocks;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.EventCaller;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Suspension;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/** Lets a receiver be called only while its owner has the right to its events. Thread-safe. */
public final class ReceiverOwners {
    /** Knows the administrators. */
    public interface Source {
        /** Absent for the operator. */
        Optional<EventReceiver.Owner> ownerFor(Caller caller);

        /** Until when the owner may read the mail of a domain, or of all domains. */
        Instant end(EventReceiver.Owner owner, Optional<DomainName> domain);

        /** The name that the owner has now. */
        LoginName nameOf(EventReceiver.Owner owner);
    }

    private record Question(EventReceiver.Owner owner, Optional<DomainName> domain) {}

    private final Clock clock;
    private final LoadingCache<Question, Instant> ends;
    private volatile Optional<Source> source = Optional.empty();
    private volatile Suspension suspension = Suspension.NONE;

    ReceiverOwners(Clock clock) {
        this.clock = clock;
        ends =
                Caffeine.newBuilder()
                        .expireAfterWrite(EventLimits.BETWEEN_READS)
                        .ticker(() -> Clocks.ticks(clock))
                        .executor(Runnable::run)
                        .build(it -> source.orElseThrow().end(it.owner, it.domain));
    }

    /** To be called before the node serves. */
    public void askAt(Source administrators) {
        source = Optional.of(administrators);
    }

    /** To be called before the node serves. */
    public void suspendBy(Suspension other) {
        suspension = other;
    }

    /** Records that a receiver has got this key at this site. */
    void trust(Secret key) {
        suspension.exempt(HexFormat.of().formatHex(key.reveal()));
    }

    /** Makes a change of rights hold at once on this node. The others follow within seconds. */
    public void readAgain() {
        ends.invalidateAll();
    }

    Optional<EventReceiver.Owner> ownerFor(Caller caller) {
        return source.flatMap(it -> it.ownerFor(caller));
    }

    Optional<LoginName> ownerName(EventReceiver receiver) {
        return receiver.owner()
                .map(owner -> source.map(it -> it.nameOf(owner)).orElse(owner.name()));
    }

    /** Why the receiver must not be called. Its events wait, as if it had refused them. */
    Optional<EventCaller.Refusal> refusal(EventReceiver receiver) {
        if (isSuspended(receiver)) {
            String reason =
                    "it is suspended after a forced promotion: remove it, or confirm it by receiver renew";
            return Optional.of(EventCaller.Refusal.of(reason));
        }
        return Optional.of(receiver)
                .filter(this::hasEnded)
                .map(_ ->
                        EventCaller.Refusal.of(
                                "the rights of its owner have ended: remove it, or take it over by receiver renew"));
    }

    boolean isSuspended(EventReceiver receiver) {
        return suspension.covers(HexFormat.of().formatHex(receiver.key().reveal()));
    }

    /** Whether its owner has lost the right to its events. */
    boolean hasEnded(EventReceiver receiver) {
        return receiver.owner()
                .map(it -> ends.get(new Question(it, receiver.name().domain())))
                .filter(end -> !clock.instant().isBefore(end))
                .isPresent();
    }
}
