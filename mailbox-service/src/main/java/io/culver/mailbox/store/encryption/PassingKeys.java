package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.KeyChain;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import io.culver.storage.codec.SealingKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Encrypts rows that last only for days with the active master key itself. No rotation touches
 * them. Thread-safe.
 */
final class PassingKeys {
    private static final Duration KEPT = Duration.ofSeconds(10);
    private static final byte[] USE = "passing rows".getBytes(StandardCharsets.US_ASCII);

    private record Active(SealingKey key, Instant until) {}

    private final EncryptionConfig config;
    private final DataKeys keys;
    private volatile Optional<Active> active = Optional.empty();

    PassingKeys(EncryptionConfig config, DataKeys keys) {
        this.config = config;
        this.keys = keys;
    }

    Octets encrypt(Place place, Octets plain) {
        return active().map(it ->
                        Octets.wrap(
                                ValueFormat.encrypt(it, place, plain.shared(), config.random())))
                .orElse(plain);
    }

    private Optional<SealingKey> active() {
        Instant now = Clocks.neverBack(config.clock()).instant();
        Optional<Active> known = active.filter(it -> now.isBefore(it.until)).or(() -> load(now));
        active = known;
        return known.map(Active::key);
    }

    private Optional<Active> load(Instant now) {
        return keys.chain().map(it -> new Active(require(it.active()).derive(USE), now.plus(KEPT)));
    }

    private SealingKey require(String master) {
        return config.keys().find(master).orElseThrow(() -> KeyRows.missing(List.of(master)));
    }

    /** A row that has outlasted its master key is returned as it is, and so counts as damaged. */
    Octets decrypt(Place place, Octets stored) {
        if (!ValueFormat.isEncrypted(place, stored.shared())) {
            return stored;
        }
        return open(config.keys().known(), place, stored)
                .or(() -> open(inUse(), place, stored))
                .orElse(stored);
    }

    private List<SealingKey> inUse() {
        return keys.chain().map(KeyChain::keys).orElse(List.of()).stream()
                .map(this::require)
                .toList();
    }

    private static Optional<Octets> open(List<SealingKey> masters, Place place, Octets stored) {
        return masters.stream()
                .flatMap(it -> ValueFormat.decrypt(it.derive(USE), place, stored.shared()).stream())
                .findFirst()
                .map(Octets::wrap);
    }
}
