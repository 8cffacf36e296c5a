package io.culver.mailbox.store.memory;

import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.SlimMetas;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MetaPart;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A store of whole metas without octets, which handles one meta at a time. Tests extend it, too.
 */
public abstract class SimpleMessageStore implements MessageStore {
    @Override
    public boolean keepsOctets(DataSize size) {
        return false;
    }

    @Override
    public void put(AccountId account, NewContent content) {
        if (content.chunk().isPresent()) {
            throw new UnsupportedOperationException("octets are in the blob store");
        }
        put(account, content.email(), content.meta());
    }

    @Override
    public void putAll(AccountId account, List<NewContent> contents, boolean isImport) {
        contents.forEach(it -> put(account, it));
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids, Set<MetaPart> parts) {
        return get(account, ids);
    }

    @Override
    public void deleteAll(AccountId account, Collection<EmailId> ids) {
        ids.forEach(it -> delete(account, it));
    }

    @Override
    public Optional<SlimMetas> slimMetas() {
        return Optional.empty();
    }

    @Override
    public List<EmailId> listAfter(AccountId account, long email) {
        return List.of();
    }

    @Override
    public long skipUnused(AccountId account, long from, long to) {
        return from;
    }
}
