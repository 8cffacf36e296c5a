package io.culver.mailbox.store;

import io.culver.model.EntryHash;
import io.culver.model.Octets;
import java.util.List;
import java.util.Optional;

/**
 * Entries that are appended atomically.
 *
 * @param hash of the last entry
 * @param outline of the account after the last entry, to be stored with the head; if absent, the
 *     stored one stays
 */
public record Commit(CommitId id, List<Octets> entries, EntryHash hash, Optional<Octets> outline) {
    public Commit {
        entries = List.copyOf(entries);
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("commit without an entry");
        }
    }

    public Commit(CommitId id, List<Octets> entries, EntryHash hash) {
        this(id, entries, hash, Optional.empty());
    }

    public Commit(CommitId id, List<Octets> entries) {
        this(id, entries, EntryHash.of(entries.getLast()));
    }
}
