package io.culver.accounts.store.memory;

import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.StoredCredential;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Credentials in memory. */
final class MemoryCredentialStore implements CredentialStore {
    private final Map<AccountId, SortedMap<String, StoredCredential>> credentials = new HashMap<>();

    @Override
    public synchronized List<StoredCredential> list(AccountId account) {
        return List.copyOf(of(account).values());
    }

    @Override
    public boolean has(AccountId account, String id) {
        return CredentialStore.lists(this, account, id);
    }

    @Override
    public synchronized boolean add(AccountId account, StoredCredential credential) {
        WritePermit.use();
        return of(account).putIfAbsent(credential.id(), credential) == null;
    }

    @Override
    public synchronized boolean replace(AccountId account, StoredCredential expected, Octets next) {
        WritePermit.use();
        return of(account).replace(expected.id(), expected, expected.with(next));
    }

    @Override
    public synchronized boolean delete(AccountId account, String id) {
        WritePermit.use();
        return of(account).remove(id) != null;
    }

    @Override
    public void deleteAll(AccountId account) {
        CredentialStore.deleteEach(this, account);
    }

    private SortedMap<String, StoredCredential> of(AccountId account) {
        return credentials.computeIfAbsent(account, _ -> new TreeMap<>());
    }
}
