package io.culver.node.feature.past.undo;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.node.feature.past.history.Recovered;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.history.RestoreMail;
import java.util.Optional;

/** Takes back what a program changed. */
public final class UndoChanges {
    private final AccountOwners owners;
    private final RestoreMail restore;
    private final int limit;

    /**
     * Undoes changes in the accounts of these owners.
     *
     * @param limit of messages and mailboxes in one undo
     */
    public UndoChanges(AccountOwners owners, RestoreMail restore, int limit) {
        this.owners = owners;
        this.restore = restore;
        this.limit = limit;
    }

    /** Fails as {@link RestoreMail}; with {@code LIMIT} also if the program changed too much. */
    public Recovered undo(AccountId account, Program program, RecoveryRun run) {
        var trails = new MessageTrails(program, limit);
        AccountState now = owners.owner(account).replay(Optional.of(program.since()), trails);
        return restore.carryOut(account, UndoPlan.of(trails, now), program.since(), run);
    }
}
