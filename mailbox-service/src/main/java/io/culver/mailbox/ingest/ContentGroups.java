package io.culver.mailbox.ingest;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.NewContent;
import io.culver.model.AccountId;
import java.util.ArrayList;
import java.util.List;

/** Collects the small messages of an upload, so that many are one write. Not thread-safe. */
public final class ContentGroups {
    private final MessageStore store;
    private final AccountId account;
    private final PendingWrites writes;
    private final List<NewContent> group = new ArrayList<>();
    private long octets;
    private boolean isImport;

    public ContentGroups(MessageStore store, AccountId account, PendingWrites writes) {
        this.store = store;
        this.account = account;
        this.writes = writes;
    }

    /**
     * Adds a content that has no meta in the store. A full group before it begins to be written.
     */
    public void add(NewContent content) {
        if (group.size() == MailboxLimits.WRITTEN_TOGETHER
                || octets >= MailboxLimits.WRITTEN_TOGETHER_OCTETS) {
            writes.begin(takeWrite());
        }
        group.add(content);
        octets += content.meta().size().octets();
    }

    /** Says that the contents are those of an import. */
    public void markAsImport() {
        isImport = true;
    }

    /** Writes the last group in this thread. */
    public void finish() {
        if (!group.isEmpty()) {
            writes.run(takeWrite());
        }
    }

    private Runnable takeWrite() {
        List<NewContent> all = List.copyOf(group);
        group.clear();
        octets = 0;
        boolean isOld = isImport;
        return all.size() == 1
                ? () -> store.put(account, all.getFirst())
                : () -> store.putAll(account, all, isOld);
    }
}
