package io.culver.mailbox.store.memory;

import io.culver.mailbox.codec.meta.SortKeysCodec;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Message metas in memory. */
final class MemoryMessageStore implements MessageStore {
    private static final int BATCH = 32;

    private record Key(AccountId account, EmailId id) {}

    private final Map<Key, byte[]> metas = new ConcurrentHashMap<>();
    private final Map<Key, Octets> sortKeys = new ConcurrentHashMap<>();
    private final ThreadLinks threads = new MemoryThreadLinks();

    @Override
    public void put(AccountId account, EmailId id, MessageMeta meta) {
        sortKeys.put(new Key(account, id), SortKeysCodec.encode(account, id, meta));
        metas.put(new Key(account, id), StoredMeta.seal(account, id, meta));
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids) {
        CallSizes.checkIds(ids);
        return MetaPage.read(account, ids, BATCH, batch -> rows(account, batch));
    }

    private Map<EmailId, byte[]> rows(AccountId account, List<EmailId> ids) {
        Map<EmailId, byte[]> found = HashMap.newHashMap(ids.size());
        for (EmailId id : ids) {
            byte[] meta = metas.get(new Key(account, id));
            if (meta != null) {
                found.put(id, meta);
            }
        }
        return found;
    }

    @Override
    public void delete(AccountId account, EmailId id) {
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
        return found;
    }

    @Override
    public void putSortKeys(AccountId account, Map<EmailId, Octets> keys) {
        CallSizes.checkIds(keys.keySet());
        keys.forEach((id, value) -> sortKeys.put(new Key(account, id), value));
    }

    @Override
    public ThreadLinks threads() {
        return threads;
    }
}
