package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.model.EntryHash;
import io.culver.model.ModSeq;
import java.lang.ref.SoftReference;
import java.util.Optional;

/**
 * An account's state at an entry of its log. Reading on from it needs no checkpoint, unless the
 * heap was short and the state has been dropped.
 */
public final class Bookmark {
    private final ModSeq seq;
    private final boolean isOutline;
    private final SoftReference<CheckpointReader.Read> start;

    Bookmark(AccountState state, EntryHash hash, boolean isOutline) {
        this.isOutline = isOutline;
        seq = state.seq();
        start =
                new SoftReference<>(
                        new CheckpointReader.Read(
                                state, Optional.of(hash), InstalledCheckpoint.NOTHING));
    }

    /** Without a state. */
    Bookmark(ModSeq seq) {
        this.seq = seq;
        isOutline = false;
        start = new SoftReference<>(null);
    }

    public ModSeq seq() {
        return seq;
    }

    /** Whether the state lacks the messages. It then serves only for the entries of deliveries. */
    public boolean isOutline() {
        return isOutline;
    }

    Optional<CheckpointReader.Read> start() {
        return Optional.ofNullable(start.get());
    }
}
