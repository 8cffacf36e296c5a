package io.culver.mailbox.store.memory;

import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.runtime.WritePermit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Pages of unique ids in memory. */
final class MemoryUidlPages implements UidlPages {
    private final Map<AccountId, NavigableMap<Integer, Page>> pages = new ConcurrentHashMap<>();

    @Override
    public List<Page> list(AccountId account, int from) {
        return pages
                .getOrDefault(account, Collections.emptyNavigableMap())
                .tailMap(from)
                .values()
                .stream()
                .limit(PER_READ)
                .toList();
    }

    @Override
    public void put(AccountId account, Page page) {
        WritePermit.use();
        pages.computeIfAbsent(account, _ -> new ConcurrentSkipListMap<>()).put(page.number(), page);
    }

    @Override
    public void deleteAll(AccountId account) {
        WritePermit.use();
        pages.remove(account);
    }
}
