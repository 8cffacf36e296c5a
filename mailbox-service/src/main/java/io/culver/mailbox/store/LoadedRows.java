package io.culver.mailbox.store;

import io.culver.accounts.store.Deletion;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import java.time.Instant;
import java.util.List;

/**
 * What a restore needs of a store beyond its other ports, after the snapshots of a backup were
 * loaded.
 */
public interface LoadedRows {
    /** All entries of a log after {@code since}, oldest first: with gaps, and beyond the head. */
    List<LogEntry> entries(AccountId account, ModSeq since);

    /** When the first entry after {@code seq} was written; if there is none, the head. */
    Instant writtenAfter(AccountId account, ModSeq seq);

    /** Writes an entry that was trimmed. */
    void putEntry(AccountId account, LogEntry entry);

    /**
     * Replaces the end, the checkpoint and the floor of a log, whatever its status, if it still
     * ends at {@code found}.
     */
    void putHead(AccountId account, ModSeq found, Head head);

    void deleteEntry(AccountId account, ModSeq seq);

    /** The contents that exist among {@code count} or some more email ids from {@code first} on. */
    List<EmailId> contents(AccountId account, EmailId first, int count);

    /**
     * Gives the local replicas all of a log that another datacenter has. Returns false if that one
     * is down, or no longer has replicas; fails with {@code UNAVAILABLE} if it is only slow.
     */
    boolean fetchLog(AccountId account, String datacenter);

    /** Makes every account be found by each of its names. */
    void claimNames();

    /** Writes the record of a deleted account. */
    void record(Deletion deletion);
}
