package io.culver.mailbox.store.encryption;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Logs whose entries and outlines are encrypted. A head has only numbers and hashes of plain
 * entries, and needs no key.
 */
record EncryptedLog(AccountLog stored, StoreCipher cipher, DataKeys keys) implements AccountLog {
    static Place place(AccountId account, long seq) {
        return Place.of(Place.Kind.ENTRY, account, seq);
    }

    private static Place outline(AccountId account) {
        return Place.of(
                Place.Kind.OUTLINE,
                account,
                account.value().getMostSignificantBits(),
                account.value().getLeastSignificantBits());
    }

    private Commit encrypt(AccountId account, long first, Commit commit) {
        if (!cipher.hasKeys()) {
            return commit;
        }
        CallSizes.check(commit);
        List<Octets> entries = new ArrayList<>();
        commit.entries()
                .forEach(it ->
                        entries.add(cipher.encrypt(place(account, first + entries.size()), it)));
        return new Commit(
                commit.id(),
                entries,
                commit.hash(),
                commit.outline().map(it -> cipher.encrypt(outline(account), it)));
    }

    List<LogEntry> decrypt(AccountId account, List<LogEntry> entries) {
        if (entries.stream().noneMatch(it -> StoreCipher.mayBeEncrypted(it.entry().shared()))) {
            return entries;
        }
        return entries.stream()
                .map(it ->
                        new LogEntry(
                                it.seq(),
                                it.commit(),
                                cipher.decrypt(place(account, it.seq().value()), it.entry())))
                .toList();
    }

    @Override
    public void create(AccountId account, Head beginning) {
        keys.beforeCreation(account);
        stored.create(account, beginning);
    }

    @Override
    public Optional<Head> head(AccountId account) {
        return stored.head(account);
    }

    @Override
    public Map<AccountId, Head> heads(List<AccountId> accounts) {
        return stored.heads(accounts);
    }

    @Override
    public Optional<OutlinedHead> outlinedHead(AccountId account) {
        return stored.outlinedHead(account).map(it -> decrypt(account, it));
    }

    /** That an account is deleted must be known without its key. */
    private OutlinedHead decrypt(AccountId account, OutlinedHead found) {
        Supplier<Optional<Octets>> outline =
                () -> found.outline().map(it -> cipher.decrypt(outline(account), it));
        return new OutlinedHead(
                found.head(),
                found.head().isClosed()
                        ? Cause.MISSING_KEY.otherwise(outline, Optional.empty())
                        : outline.get());
    }

    @Override
    public void putOutline(AccountId account, Head at, Octets outline) {
        CallSizes.checkOutline(outline);
        stored.putOutline(account, at, cipher.encrypt(outline(account), outline));
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        return decrypt(account, stored.entries(account, since, limit));
    }

    @Override
    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
        return stored.append(
                account, expected, encrypt(account, expected.seq().value() + 1, commit));
    }

    @Override
    public boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        return stored.install(account, previous, next, floor);
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        return stored.restart(
                account, expected, encrypt(account, next.seq().value(), commit), next);
    }

    @Override
    public void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        stored.setStatus(account, expected, next);
    }

    @Override
    public void delete(AccountId account) {
        stored.delete(account);
        keys.afterDeletion(account);
    }

    @Override
    public Optional<LoadedRows> loadedRows() {
        return stored.loadedRows().map(it -> new EncryptedLoadedRows(it, this));
    }
}
