package io.culver.simulation.disk;

import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * The store that all nodes share: in memory, with a copy of every appended entry for the verifier.
 */
public final class SharedStore {
    private final Store store = MemoryStore.open();
    private final List<LogEntry> archive = new ArrayList<>();
    private final Map<AccountId, Long> returnedHeads =
            new TreeMap<>((a, b) -> a.value().compareTo(b.value()));
    private LongConsumer onAppend = seq -> {};
    private int outlined;

    public Store store() {
        return store;
    }

    AccountLog log() {
        return store.accountLog();
    }

    public void onAppend(LongConsumer listener) {
        onAppend = listener;
    }

    /** All entries of the account, including trimmed ones. */
    public List<LogEntry> archive() {
        return archive;
    }

    /** The number of commits that were decided on an outline. */
    public int outlined() {
        return outlined;
    }

    public long headSeq() {
        return archive.size();
    }

    AppendOutcome append(AccountId account, Head expected, Commit commit) {
        AppendOutcome outcome = log().append(account, expected, commit);
        if (outcome instanceof AppendOutcome.Appended(var head)
                && head.seq().value() > archive.size()) {
            ModSeq seq = expected.seq();
            for (Octets entry : commit.entries()) {
                seq = seq.next();
                archive.add(new LogEntry(seq, commit.id(), entry));
            }
            outlined += commit.outline().isPresent() ? 1 : 0;
            onAppend.accept(seq.value());
        }
        return outcome;
    }

    /**
     * Records that a caller knows this head: from now on, every read includes the entries up to it.
     */
    void returned(AccountId account, ModSeq seq) {
        returnedHeads.merge(account, seq.value(), Math::max);
    }

    long returnedHead(AccountId account) {
        return returnedHeads.getOrDefault(account, 0L);
    }
}
