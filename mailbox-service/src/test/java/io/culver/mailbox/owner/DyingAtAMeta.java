package io.culver.mailbox.owner;

import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.mailbox.store.memory.SimpleMessageStore;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.util.List;
import java.util.Map;

/** The messages as a node stores them that dies before it writes a meta. */
final class DyingAtAMeta extends SimpleMessageStore {
    private final MessageStore store;

    DyingAtAMeta(MessageStore store) {
        this.store = store;
    }

    @Override
    public void put(AccountId account, EmailId id, MessageMeta meta) {
        throw new AssertionError("the node dies");
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids) {
        return store.get(account, ids);
    }

    @Override
    public void delete(AccountId account, EmailId id) {
        store.delete(account, id);
    }

    @Override
    public Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids) {
        return store.sortKeys(account, ids);
    }

    @Override
    public void putSortKeys(AccountId account, Map<EmailId, Octets> keys) {
        store.putSortKeys(account, keys);
    }

    @Override
    public ThreadLinks threads() {
        return store.threads();
    }
}
