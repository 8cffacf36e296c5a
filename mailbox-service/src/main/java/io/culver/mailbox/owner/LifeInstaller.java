package io.culver.mailbox.owner;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Octets;
import io.culver.model.OpId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Restarts an account's log with the first entry of a new life. The entries before it are archived,
 * so the skipped numbers lie below the floor, where only readers of the past meet them.
 *
 * @param head at which the new life begins
 * @param before the checkpoint of that head
 */
record LifeInstaller(
        AccountId account, OwnerEnvironment environment, Head head, InstalledCheckpoint before) {
    /** Returns false if the log no longer has the head. */
    boolean install(AccountState state, Change.LifeBegun change) {
        return install(state, change, new OpId(environment.newId()));
    }

    boolean install(AccountState state, Change.LifeBegun change, OpId op) {
        var entry =
                new Entry(
                                op,
                                new Request.RenewUidValidity(),
                                environment.clock().instant(),
                                new Actor.Owner(),
                                change)
                        .with(CallOrigin.current());
        AccountState next = state.apply(entry, change.life().first());
        Octets stored =
                EntryCodec.encode(new EntryCodec.Linked(entry, head.predecessor(account), 0));
        return install(next, stored);
    }

    /** The same for an entry that exists, with the state after it. */
    boolean install(AccountState next, Octets stored) {
        var commit = new Commit(new CommitId(environment.newId()), List.of(stored));

        var objects = new ObjectWriter(account, environment);
        Duration interval =
                environment.retention(account).period().dividedBy(RetentionLimits.BASES);
        RetentionPlan past =
                new ArchiveWriter(account, environment, objects)
                        .archive(
                                RetentionPlan.of(
                                        before, next.seq(), before.retained().swept(), interval),
                                head,
                                head.seq());
        var deletions = new ObjectDeletions(environment, before, true, past.freed());
        InstalledCheckpoint written =
                new CheckpointWriter(objects, before)
                        .write(
                                next,
                                Optional.of(commit.hash()),
                                stored.size(),
                                past,
                                deletions::superseded);

        Head restarted = Head.restarted(commit, written.checkpoint().orElseThrow(), head.status());
        if (environment.log().restart(account, head, commit, restarted)) {
            new ObjectDeleter(account, environment).delete(deletions.afterInstall());
            return true;
        }
        return false; // a later checkpoint deletes the objects
    }
}
