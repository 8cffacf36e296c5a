package io.culver.search.index;

import io.culver.model.AccountId;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.apache.lucene.store.FSDirectory;

/**
 * Requests the key of an index each time that it is opened, except in a plain store. Only the open
 * index keeps it. Thread-safe.
 */
public final class IndexKeys {
    private final KeySource source;
    private final RandomGenerator random;
    private final Set<AccountId> keyless = ConcurrentHashMap.newKeySet();

    /** False until the source has been asked. */
    private volatile boolean isStorePlain;

    /**
     * Asks nothing yet.
     *
     * @param random for the salts; must be cryptographically secure
     */
    public IndexKeys(KeySource source, RandomGenerator random) {
        this.source = source;
        this.random = random;
    }

    /** For a store that stays plain. */
    public static IndexKeys none() {
        var none = new IndexKeys(KeySource.NONE, () -> 0);
        none.isStorePlain = true;
        return none;
    }

    /** Asks whether the store is encrypted now. */
    public boolean checkStore() {
        boolean isEncrypted = source.isEncrypted();
        isStorePlain = !isEncrypted;
        return isEncrypted;
    }

    /** Whether an index can be opened without a request. */
    public boolean isStorePlain() {
        return isStorePlain;
    }

    /** The accounts that have got no key, although the store may have keys. */
    public Set<AccountId> keyless() {
        return Set.copyOf(keyless);
    }

    /** The same, and forgets them. */
    public Set<AccountId> takeKeyless() {
        Set<AccountId> taken = keyless();
        keyless.removeAll(taken);
        return taken;
    }

    /**
     * As {@link KeySource#find}.
     *
     * @param isNew whether the index has no files, so that it must not begin as a plain one in a
     *     store that was encrypted a moment ago
     */
    Optional<IndexKey> find(AccountId account, Optional<Long> used, boolean isNew) {
        if (isStorePlain && used.isEmpty() && !isNew) {
            return Optional.empty();
        }
        Optional<IndexKey> key = source.find(account, used);
        if (key.isEmpty() && !isStorePlain) {
            keyless.add(account);
        }
        return key;
    }

    EncryptedDirectory above(FSDirectory disk, IndexKey key) {
        return new EncryptedDirectory(disk, key, random);
    }
}
