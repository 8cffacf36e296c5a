package io.culver.accounts.credential;

import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.StoredCredential;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKeys;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Credentials in another store, encrypted with the operator's keys. Fails with {@code UNAVAILABLE}
 * if none of the keys opens a credential.
 */
public final class SealedCredentials implements CredentialStore {
    private static final Logger log = LoggerFactory.getLogger(SealedCredentials.class);

    private final CredentialStore store;
    private final SealingKeys keys;
    private final AtomicBoolean hasLogged = new AtomicBoolean();

    public SealedCredentials(CredentialStore store, SealingKeys keys) {
        this.store = store;
        this.keys = keys;
    }

    @Override
    public List<StoredCredential> list(AccountId account) {
        return store.list(account).stream().map(it -> open(account, it)).toList();
    }

    @Override
    public boolean has(AccountId account, String id) {
        return store.has(account, id);
    }

    @Override
    public boolean add(AccountId account, StoredCredential credential) {
        return store.add(account, credential.with(seal(account, credential)));
    }

    /** Reads the credential again, as its sealed form differs each time. */
    @Override
    public boolean replace(AccountId account, StoredCredential expected, Octets next) {
        Optional<StoredCredential> sealed =
                store.list(account).stream()
                        .filter(it -> it.id().equals(expected.id()))
                        .filter(it -> open(account, it).equals(expected))
                        .findFirst();
        return sealed.isPresent()
                && store.replace(account, sealed.get(), seal(account, expected.with(next)));
    }

    @Override
    public boolean delete(AccountId account, String id) {
        return store.delete(account, id);
    }

    /** Needs no key. */
    @Override
    public void deleteAll(AccountId account) {
        store.deleteAll(account);
    }

    /** Whether the account has a credential that none of the keys opens. */
    public boolean lacksKey(AccountId account) {
        return store.list(account).stream()
                .anyMatch(it -> keys.open(it.value(), place(account, it)).isEmpty());
    }

    /** An account that was packed from a backup has its credentials as they were stored. */
    private Octets seal(AccountId account, StoredCredential credential) {
        return SealingKeys.isSealed(credential.value())
                ? credential.value()
                : keys.seal(credential.value(), place(account, credential));
    }

    public StoredCredential open(AccountId account, StoredCredential sealed) {
        byte[] place = place(account, sealed);
        return sealed.with(
                keys.open(sealed.value(), place)
                        .flatMap(it ->
                                keys.open(
                                        it, place)) // 0.6 has sealed such credentials a second time
                        .orElseThrow(() -> keyMissing(account)));
    }

    private MailException keyMissing(AccountId account) {
        if (hasLogged.compareAndSet(false, true)) {
            log.atError()
                    .addKeyValue("account", account)
                    .log("Credentials are sealed with a key that is not configured");
        }
        return new MailException(MailError.UNAVAILABLE, "A key for credentials is missing");
    }

    private static byte[] place(AccountId account, StoredCredential credential) {
        return (account + "/" + credential.id()).getBytes(StandardCharsets.US_ASCII);
    }
}
