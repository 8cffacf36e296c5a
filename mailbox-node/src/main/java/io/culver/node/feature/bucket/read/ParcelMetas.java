package io.culver.node.feature.bucket.read;

import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.SlimMetas;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The metas of the store's rows. For callers that need whole headers, those of old mail come from
 * parcels.
 */
record ParcelMetas(MessageStore rows, WholeMetas parcels, BiConsumer<AccountId, DataSize> onNew)
        implements MessageStore {
    @Override
    public MetaPage get(AccountId account, List<EmailId> ids, Set<MetaPart> parts) {
        MetaPage page = rows.get(account, ids, parts);
        return parts.contains(MetaPart.HEADER) ? parcels.complete(account, ids, page) : page;
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids) {
        return rows.get(account, ids);
    }

    @Override
    public boolean keepsOctets(DataSize size) {
        return rows.keepsOctets(size);
    }

    @Override
    public void put(AccountId account, EmailId id, MessageMeta meta) {
        rows.put(account, id, meta);
        onNew.accept(account, meta.size());
    }

    @Override
    public void put(AccountId account, NewContent content) {
        rows.put(account, content);
        onNew.accept(account, content.meta().size());
    }

    @Override
    public void putAll(AccountId account, List<NewContent> contents, boolean isImport) {
        rows.putAll(account, contents, isImport);
        contents.forEach(it -> onNew.accept(account, it.meta().size()));
    }

    @Override
    public void delete(AccountId account, EmailId id) {
        rows.delete(account, id);
    }

    @Override
    public void deleteAll(AccountId account, Collection<EmailId> ids) {
        rows.deleteAll(account, ids);
    }

    @Override
    public Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids) {
        return rows.sortKeys(account, ids);
    }

    @Override
    public void putSortKeys(AccountId account, Map<EmailId, Octets> keys) {
        rows.putSortKeys(account, keys);
    }

    @Override
    public List<EmailId> listAfter(AccountId account, long email) {
        return rows.listAfter(account, email);
    }

    @Override
    public long skipUnused(AccountId account, long from, long to) {
        return rows.skipUnused(account, from, to);
    }

    @Override
    public ThreadLinks threads() {
        return rows.threads();
    }

    @Override
    public Optional<SlimMetas> slimMetas() {
        return rows.slimMetas();
    }
}
