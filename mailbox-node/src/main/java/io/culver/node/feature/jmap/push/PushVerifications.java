package io.culver.node.feature.jmap.push;

import io.culver.model.AccountId;
import io.culver.model.time.Clocks;
import io.culver.node.feature.webhook.feed.EventCaller;
import io.culver.runtime.Parallel;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/** Sends each new subscription its code. Thread-safe. RFC 8620 §7.2.2 */
final class PushVerifications {
    private final PushSubscriptions subscriptions;
    private final PushThreads<Unverified, EventCaller.Refusal> refused;

    /** Without the address, which may be destroyed while the code waits. */
    private record Unverified(AccountId account, String id) {
        boolean is(StoredPush push) {
            return push.id().equals(id) && !push.isVerified();
        }
    }

    PushVerifications(PushSubscriptions subscriptions) {
        this.subscriptions = subscriptions;
        refused = new PushThreads<>(subscriptions, PushLimits.BETWEEN, this::worker);
    }

    /** Returns at once. */
    void begin(AccountId account, StoredPush push) {
        var which = new Unverified(account, push.id());
        Runnable first = () -> post(push).ifPresent(it -> refused.add(which, Set.of(it)));
        Executor threads = subscriptions.environment().node().threads().calls();
        Parallel.detach("follows the response", threads, first);
    }

    private Optional<EventCaller.Refusal> post(StoredPush push) {
        String json =
                "{\"@type\":\"PushVerification\",\"pushSubscriptionId\":\"%s\",\"verificationCode\":\"%s\"}"
                        .formatted(push.id(), push.code());
        return subscriptions.calls().post(push, PushCalls.URGENT, json);
    }

    // Deviates from RFC 8620 §7.2: it allows one request, but ntfy refuses until the phone
    // connects.
    private PushThreads.Worker<EventCaller.Refusal> worker(Unverified which) {
        var attempts = new PushAttempts();
        return first -> {
            Instant now = Clocks.monotonic(subscriptions.environment().node().clock()).instant();
            if (!attempts.isDue(now)) {
                return true;
            }
            Optional<EventCaller.Refusal> refusal =
                    first.stream().findAny().or(() -> repeat(which));
            if (refusal.isEmpty()) {
                return false;
            }
            if (!PushAttempts.isGone(refusal.get()) && attempts.retryAfter(refusal.get(), now)) {
                return true;
            }
            // It could never work. A client that finds it gone subscribes again.
            subscriptions.remove(which.account, which::is);
            subscriptions.calls().count("dropped");
            return false;
        };
    }

    private Optional<EventCaller.Refusal> repeat(Unverified which) {
        return subscriptions.unexpired(which.account).stream()
                .filter(which::is)
                .findAny()
                .flatMap(this::post);
    }
}
