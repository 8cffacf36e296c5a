package io.culver.accounts.session;

import io.culver.accounts.store.GrantKey;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKeys;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;

/**
 * Records in another store, whose private keys are encrypted with the operator's keys. A private
 * key that none of the operator's keys opens is returned empty.
 */
public final class SealedGrantKeys implements GrantRecords {
    /**
     * A sealed key is stored as older by this time. After a downgrade, a node before 0.4 deletes it
     * as expired. If that node tried to read it, all its logins would fail.
     */
    private static final Duration BACKDATING = Duration.ofDays(365);

    private final GrantRecords records;
    private final SealingKeys keys;

    public SealedGrantKeys(GrantRecords records, SealingKeys keys) {
        this.records = records;
        this.keys = keys.unwatched(); // nobody else needs a private key
    }

    @Override
    public void addKey(GrantKey key) {
        records.addKey(keys.isEmpty() ? key : seal(key));
    }

    private GrantKey seal(GrantKey key) {
        return new GrantKey(
                key.id(),
                key.created().minus(BACKDATING),
                key.publicKey(),
                keys.seal(key.privateKey(), place(key)));
    }

    @Override
    public Optional<GrantKey> findKey(UUID id) {
        return records.findKey(id).map(it -> isSealed(it) ? open(it) : it);
    }

    @Override
    public List<GrantKey> keys() {
        return records.keys().stream().map(it -> isSealed(it) ? open(it) : it).toList();
    }

    /** Decided by the length: a plain key is random, and may begin as sealed values do. */
    private static boolean isSealed(GrantKey key) {
        return key.privateKey().size() != Ed25519PrivateKeyParameters.KEY_SIZE;
    }

    private GrantKey open(GrantKey key) {
        return new GrantKey(
                key.id(),
                key.created().plus(BACKDATING),
                key.publicKey(),
                keys.open(key.privateKey(), place(key)).orElse(Octets.EMPTY));
    }

    private static byte[] place(GrantKey key) {
        return ("grant-key/" + key.id()).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void deleteKey(UUID id) {
        records.deleteKey(id);
    }

    @Override
    public void add(SessionEnd end) {
        records.add(end);
    }

    @Override
    public List<SessionEnd> sessionEnds(Set<AccountId> accounts) {
        return records.sessionEnds(accounts);
    }

    @Override
    public void deleteSessionEnds(Instant before) {
        records.deleteSessionEnds(before);
    }
}
