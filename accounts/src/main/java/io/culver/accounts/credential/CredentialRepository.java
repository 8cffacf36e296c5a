package io.culver.accounts.credential;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.codec.CredentialCodec;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.StoredCredential;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Reads and writes each {@link ExtraCredential}: encodes it for the store, and decodes it. */
public final class CredentialRepository {
    private final CredentialStore store;
    private final List<CredentialChange.Listener> listeners = new CopyOnWriteArrayList<>();

    private final List<CredentialChange.Listener> early = new CopyOnWriteArrayList<>();

    public CredentialRepository(CredentialStore store) {
        this.store = store;
    }

    public void onChange(CredentialChange.Listener listener) {
        listeners.add(listener);
    }

    public void beforeChange(CredentialChange.Listener listener) {
        early.add(listener);
    }

    /** Reports a change that has passed its checks. If this fails, it must not be stored. */
    public void intend(AccountId account, CredentialChange change) {
        intend(account, change, "");
    }

    void intend(AccountId account, CredentialChange change, String name) {
        early.forEach(it -> it.changed(account, change, name));
    }

    /** Reports a change that is stored. To be called before sessions are ended, which can fail. */
    public void announce(AccountId account, CredentialChange change) {
        announce(account, change, "");
    }

    void announce(AccountId account, CredentialChange change, String name) {
        listeners.forEach(it -> it.changed(account, change, name));
    }

    /** All credentials of an account: one read of the store. */
    public List<ExtraCredential> list(AccountId account) {
        return store.list(account).stream()
                .flatMap(it -> CredentialCodec.decode(it.value(), account).stream())
                .toList();
    }

    /** The credentials of this kind. */
    public static <T extends ExtraCredential> List<T> all(
            List<ExtraCredential> credentials, Class<T> kind) {
        return credentials.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Adds a credential. Returns false, and changes nothing, if the account has one of this id. */
    public boolean add(AccountId account, ExtraCredential credential) {
        return store.add(
                account,
                new StoredCredential(credential.id(), CredentialCodec.encode(credential, account)));
    }

    /** Adds a credential, or replaces the one of this id. */
    public void put(AccountId account, ExtraCredential credential) {
        if (!change(account, credential.id(), _ -> Optional.of(credential))
                && !add(account, credential)) {
            throw busy();
        }
    }

    /**
     * Changes a credential by compare-and-set.
     *
     * @param change returns the next value, or nothing to leave the credential as it is; called
     *     again if another node has changed the credential meanwhile
     * @return whether it was changed
     */
    boolean change(
            AccountId account,
            String id,
            Function<Optional<ExtraCredential>, Optional<ExtraCredential>> change) {
        for (int i = 0; i < AccountLimits.LOST_RACES; i++) {
            Optional<StoredCredential> stored =
                    store.list(account).stream().filter(it -> it.id().equals(id)).findFirst();
            Optional<ExtraCredential> next =
                    stored.flatMap(it -> change.apply(CredentialCodec.decode(it.value(), account)));
            if (stored.isEmpty() || next.isEmpty()) {
                return false;
            }
            if (store.replace(account, stored.get(), CredentialCodec.encode(next.get(), account))) {
                return true;
            }
        }
        throw busy();
    }

    /** Also finds one that is damaged. */
    boolean has(AccountId account, String id) {
        return store.has(account, id);
    }

    /** Deletes a credential. Returns false if there is none. */
    public boolean delete(AccountId account, String id) {
        return store.delete(account, id);
    }

    private static MailException busy() {
        return new MailException(
                MailError.UNAVAILABLE, "The credential is being changed by others; try again");
    }
}
