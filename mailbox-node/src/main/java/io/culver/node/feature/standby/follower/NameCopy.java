package io.culver.node.feature.standby.follower;

import io.culver.accounts.directory.RecordingDirectory;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.frame.record.AccountRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Gives accounts the names that they have at the primary, whatever the limits of their domains are.
 */
record NameCopy(StandbyNode node, Primary primary) {
    private AccountDirectory directory() {
        return new RecordingDirectory(
                node.here().guardedAccounts().directory(), node.here().names());
    }

    /** Fails with {@code UNAVAILABLE} if the account no longer has the entry from before. */
    void write(Optional<DirectoryEntry> before, DirectoryEntry next) {
        if (!tryToWrite(before, next)) {
            for (LoginName name : next.names()) {
                directory()
                        .find(name)
                        .filter(it -> !it.account().equals(next.account()))
                        .ifPresent(it -> takeAway(it, name));
            }
            RecordCopy.require(tryToWrite(before, next));
        }
        if (directory().findDeletion(next.account()).isPresent()) {
            directory().forgetDeletion(next.account());
        }
    }

    private boolean tryToWrite(Optional<DirectoryEntry> before, DirectoryEntry next) {
        return before.isEmpty()
                ? directory().add(next)
                : before.get().equals(next)
                        || directory().replace(before.get(), next) == AccountDirectory.Outcome.DONE;
    }

    /**
     * The holder has lost the name at the primary. If its new names are taken, too, it waits under
     * its id for its own turn.
     */
    private void takeAway(DirectoryEntry holder, LoginName name) {
        Primary.Account there = primary.account(holder.account(), Optional.empty(), true);
        if (there.standing() == Primary.Standing.DELETED) {
            delete(holder);
            return;
        }
        Optional<DirectoryEntry> next =
                there.record().map(it -> holder.with(it.entry().login(), it.entry().aliases()));
        RecordCopy.require(next.filter(it -> it.names().contains(name)).isEmpty());
        if (next.isEmpty() || !tryToWrite(Optional.of(holder), next.get())) {
            // Its turn may be over in this pass, and the time of completeness must not hold for it.
            var key = RecordKey.of(holder.account());
            var parked =
                    LeftOut.of(
                            key,
                            Optional.of(holder.login()),
                            LeftOut.Cause.UNFINISHED,
                            "It is being renamed",
                            node.rows().completeness().parts().get(key.part()).time());
            node.rows().updateLeftOut(key, row -> row.or(() -> Optional.of(parked)));
            var _ =
                    tryToWrite(
                            Optional.of(holder),
                            holder.with(new LoginName("renamed-" + holder.account()), Set.of()));
        }
    }

    /** Its history counts from now, whatever time the primary has recorded. */
    void delete(DirectoryEntry entry) {
        synchronized (
                node.records()) { // the directory deletes by name, which another account may be
            // about to get
            if (directory().find(entry.login()).equals(Optional.of(entry))) {
                RecordCopy.require(directory().delete(entry.login(), node.now()));
            }
        }
    }

    /** Records what an account was when the primary deleted it. */
    void writeDeleted(AccountRecord record, boolean wasLiveHere) {
        DirectoryEntry entry = record.entry();
        if (record.isErased() && node.here().has(entry.account())) {
            return;
        }
        Instant time = record.deleted().filter(_ -> !wasLiveHere).orElseGet(node::now);
        Optional<Deletion> own = directory().findDeletion(entry.account());
        if (own.filter(
                        it ->
                                it.entry().equals(entry)
                                        && !it.time().plus(SiteLimits.CLOCKS).isBefore(time))
                .isEmpty()) {
            Instant stated = time.isAfter(node.now()) ? node.now() : time;
            directory()
                    .putDeletion(
                            new Deletion(
                                    entry,
                                    own.map(it -> it.time().plusMillis(1))
                                            .filter(stated::isBefore)
                                            .orElse(stated)));
        }
    }

    /** Afterwards, this site does not have the account. */
    void forget(AccountId account) {
        node.here().entry(account).ifPresent(this::delete);
        directory().forgetDeletion(account);
    }
}
