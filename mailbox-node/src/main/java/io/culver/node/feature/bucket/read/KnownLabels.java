package io.culver.node.feature.bucket.read;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.time.Clocks;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.storage.codec.SealingKey;
import java.time.Clock;
import java.util.Optional;

/**
 * The labels and account keys that readers have used in the last minute. They may be stale: who
 * fails with one reads it again. Thread-safe.
 */
final class KnownLabels {
    /** Heap of a message in a label, and of each of its chunks. */
    private static final int MESSAGE_OCTETS = 200;

    private static final int CHUNK_OCTETS = 20;

    private final ObjectEnvironment environment;
    private final Cache<Partition, Label> labels;
    private final Cache<AccountId, SealingKey> keys;

    private record Partition(AccountId account, long number) {}

    KnownLabels(ObjectEnvironment environment, long octets) {
        this.environment = environment;
        Weigher<Partition, Label> weigher =
                (_, label) ->
                        MESSAGE_OCTETS
                                        * (1
                                                + label.parcels().stream()
                                                        .mapToInt(it -> it.messages().size())
                                                        .sum())
                                + CHUNK_OCTETS * label.chunks();
        labels = cache(environment.clock()).maximumWeight(octets).weigher(weigher).build();
        keys =
                cache(environment.clock())
                        .maximumSize(octets / MESSAGE_OCTETS / Label.EMAILS)
                        .build();
    }

    /** For entries that stay {@link ObjectLimits#CACHED} by this clock. */
    static Caffeine<Object, Object> cache(Clock clock) {
        return Caffeine.newBuilder()
                .expireAfterWrite(ObjectLimits.CACHED)
                .ticker(() -> Clocks.ticks(clock))
                .executor(Runnable::run);
    }

    Label label(AccountId account, long partition) {
        Label known = labels.getIfPresent(new Partition(account, partition));
        return known == null ? fresh(account, partition) : known;
    }

    Label fresh(AccountId account, long partition) {
        Label label = environment.records().label(account, partition);
        labels.put(new Partition(account, partition), label);
        return label;
    }

    Optional<SealingKey> key(AccountId account) {
        return Optional.ofNullable(keys.getIfPresent(account)).or(() -> freshKey(account));
    }

    void forgetKey(AccountId account) {
        keys.invalidate(account);
    }

    Optional<SealingKey> freshKey(AccountId account) {
        Optional<SealingKey> key = environment.keys().find(account);
        key.ifPresent(it -> keys.put(account, it));
        return key;
    }
}
