package io.culver.accounts.password;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.DataSize;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import io.culver.model.time.Clocks;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import javax.crypto.Mac;

/**
 * Caches credentials that were verified recently, so that a client that reconnects costs no
 * hashing. An entry is an HMAC over login name and password, whose key is the stored hash: it is
 * the same at all nodes, valid for one user only, and no longer once the password is changed.
 */
public final class VerifiedCredentials {
    private static final int ENTRY_OCTETS = 200;

    private final Cache<Octets, Boolean> verified;

    VerifiedCredentials(Clock clock, Duration remembered, DataSize heap) {
        Ticker ticker = () -> Clocks.ticks(clock);
        verified =
                Caffeine.newBuilder()
                        .maximumSize(heap.octets() / ENTRY_OCTETS)
                        .expireAfterWrite(remembered)
                        .ticker(ticker)
                        .executor(Runnable::run)
                        .build();
    }

    boolean contains(Octets credential) {
        return verified.getIfPresent(credential) != null;
    }

    void add(Octets credential) {
        verified.put(credential, true);
    }

    /** The cache key of a credential. A separator keeps the parts distinct. */
    public static Octets keyOf(DirectoryEntry entry, Secret password) {
        Mac mac = Sha256.hmac(entry.hash().phc().getBytes(StandardCharsets.US_ASCII));
        mac.update(entry.login().value().getBytes(StandardCharsets.UTF_8));
        mac.update((byte) 0);
        return Octets.wrap(mac.doFinal(password.reveal()));
    }
}
