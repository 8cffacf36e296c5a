package io.culver.mailbox.store.memory;

import io.culver.mailbox.codec.meta.SortKeysCodec;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.SlimMetas;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.mailbox.store.encryption.Place;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import io.culver.storage.NeedsBucket;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Message metas in memory. */
final class MemoryMessageStore extends SimpleMessageStore implements SlimMetas, NeedsBucket {
    private static final int BATCH = 32;

    private record Key(AccountId account, EmailId id) {}

    private final Map<Key, byte[]> metas = new ConcurrentHashMap<>();
    private final Map<Key, byte[]> slim = new ConcurrentHashMap<>();
    private final Map<Key, Octets> sortKeys = new ConcurrentHashMap<>();
    private final ThreadLinks threads = new MemoryThreadLinks();
    private final StoreCipher cipher;
    private volatile boolean isMarked;

    MemoryMessageStore(StoreCipher cipher) {
        this.cipher = cipher;
    }

    @Override
    public void put(AccountId account, EmailId id, MessageMeta meta) {
        WritePermit.use();
        sortKeys.put(
                new Key(account, id),
                cipher.encrypt(
                        Place.of(Place.Kind.SORT_KEYS, account, id),
                        SortKeysCodec.encode(account, id, meta)));
        metas.put(
                new Key(account, id),
                cipher.encrypt(
                        Place.of(Place.Kind.META, account, id),
                        StoredMeta.seal(account, id, meta)));
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids) {
        CallSizes.checkIds(ids);
        return MetaPage.read(
                account,
                ids,
                BATCH,
                batch -> cipher.decrypt(Place.Kind.META, account, rows(metas, account, batch)),
                batch -> cipher.decrypt(Place.Kind.SLIM_META, account, rows(slim, account, batch)));
    }

    private static Map<EmailId, byte[]> rows(
            Map<Key, byte[]> table, AccountId account, List<EmailId> ids) {
        Map<EmailId, byte[]> found = HashMap.newHashMap(ids.size());
        for (EmailId id : ids) {
            byte[] meta = table.get(new Key(account, id));
            if (meta != null) {
                found.put(id, meta);
            }
        }
        return found;
    }

    @Override
    public synchronized void delete(AccountId account, EmailId id) {
        WritePermit.use();
        slim.remove(new Key(account, id));
        metas.remove(new Key(account, id));
        sortKeys.remove(new Key(account, id));
    }

    @Override
    public Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids) {
        CallSizes.checkIds(ids);
        Map<EmailId, Octets> found = HashMap.newHashMap(ids.size());
        for (EmailId id : ids) {
            Octets keys = sortKeys.get(new Key(account, id));
            if (keys != null) {
                found.put(id, keys);
            }
        }
        return cipher.decryptSortKeys(account, found);
    }

    @Override
    public void putSortKeys(AccountId account, Map<EmailId, Octets> keys) {
        WritePermit.use();
        CallSizes.checkIds(keys.keySet());
        cipher.encryptSortKeys(account, keys)
                .forEach((id, value) -> sortKeys.put(new Key(account, id), value));
    }

    @Override
    public ThreadLinks threads() {
        return threads;
    }

    @Override
    public Optional<SlimMetas> slimMetas() {
        return Optional.of(this);
    }

    @Override
    public synchronized void slim(AccountId account, Collection<EmailId> emails) {
        WritePermit.use();
        for (EmailId email : emails) {
            var key = new Key(account, email);
            Optional<byte[]> row =
                    Optional.ofNullable(metas.get(key))
                            .flatMap(it -> cipher.slimmed(account, email, it));
            if (row.isPresent()) {
                slim.put(key, row.get());
                metas.remove(key);
            }
        }
    }

    @Override
    public synchronized void makeWhole(AccountId account, Map<EmailId, Octets> sealed) {
        WritePermit.use();
        sealed.forEach((email, row) -> {
            var key = new Key(account, email);
            if (slim.containsKey(key)) {
                metas.put(
                        key,
                        cipher.encrypt(Place.of(Place.Kind.META, account, email), row.toArray()));
                slim.remove(key);
            }
        });
    }

    @Override
    public NeedsBucket mark() {
        return this;
    }

    @Override
    public boolean isSet() {
        return isMarked;
    }

    @Override
    public void set(boolean isNeeded) {
        WritePermit.use();
        isMarked = isNeeded;
    }
}
