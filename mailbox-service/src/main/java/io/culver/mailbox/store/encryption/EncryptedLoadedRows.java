package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.Deletion;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.List;

/** The rows of a restore, with the entries of an {@link EncryptedLog}. */
record EncryptedLoadedRows(LoadedRows stored, EncryptedLog log) implements LoadedRows {
    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since) {
        return log.decrypt(account, stored.entries(account, since));
    }

    @Override
    public Instant writtenAfter(AccountId account, ModSeq seq) {
        return stored.writtenAfter(account, seq);
    }

    @Override
    public void putEntry(AccountId account, LogEntry entry) {
        Octets encrypted =
                log.cipher()
                        .encrypt(EncryptedLog.place(account, entry.seq().value()), entry.entry());
        stored.putEntry(account, new LogEntry(entry.seq(), entry.commit(), encrypted));
    }

    @Override
    public void putHead(AccountId account, ModSeq found, Head head) {
        stored.putHead(account, found, head);
    }

    @Override
    public void deleteEntry(AccountId account, ModSeq seq) {
        stored.deleteEntry(account, seq);
    }

    @Override
    public List<EmailId> contents(AccountId account, EmailId first, int count) {
        return stored.contents(account, first, count);
    }

    @Override
    public boolean fetchLog(AccountId account, String datacenter) {
        return stored.fetchLog(account, datacenter);
    }

    @Override
    public void claimNames() {
        stored.claimNames();
    }

    @Override
    public void record(Deletion deletion) {
        stored.record(deletion);
    }
}
