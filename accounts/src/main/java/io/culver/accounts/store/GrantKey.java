package io.culver.accounts.store;

import io.culver.model.Octets;
import java.time.Instant;
import java.util.UUID;

/**
 * A pair of Ed25519 keys that signs grants. Each key has 32 octets, unless it is sealed. RFC 8032
 * §5.1.5
 */
public record GrantKey(UUID id, Instant created, Octets publicKey, Octets privateKey) {}
