package io.culver.node.feature.hold;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.node.feature.hold.KeptAccount.State;
import io.culver.node.feature.hold.store.Countdown;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Caller;
import java.util.Optional;

/** Reads what has happened to accounts. */
record AccountStates(
        HoldStore store,
        AccountLog logs,
        AccountDirectory directory,
        AccountDeletion deletions,
        Access access) {
    State of(AccountId id) {
        // In this order, as an erasure deletes the log before the record.
        Optional<Deletion> deletion = directory.findDeletion(id);
        Optional<Head> head = logs.head(id);
        if (head.isEmpty()) {
            return State.GONE;
        }
        return switch (head.get().status()) {
            case OPEN, FROZEN -> State.IN_USE;
            case MOVING -> State.MOVED;
            case FOLLOWING -> State.FOLLOWING;
            case CLOSED ->
                    deletion.map(deletions::isRestorable).orElse(true)
                            ? State.DELETED
                            : State.ERASED;
        };
    }

    KeptAccount shown(Matter matter, Custodian it, Caller caller) {
        boolean hasLeft = !access.has(caller, it.login());
        State state = hasLeft ? State.OTHER_DOMAIN : of(it.id());
        Optional<Countdown> release = it.hold().flatMap(Hold::released);
        return new KeptAccount(
                hasLeft ? it.firstLogin() : it.login(),
                it.id().toString(),
                state,
                it.hold().map(Hold::placed),
                it.hold().flatMap(Hold::keptFrom),
                it.hold().filter(Hold::late).isPresent(),
                state == State.MOVED || (state == State.DELETED && wasMoved(it.id())),
                release.map(Countdown::began),
                release.map(Countdown::daysLeft),
                store.members(matter)
                        .findIfSound(it.id().toString())
                        .filter(HoldStore.Member::oversized)
                        .isPresent());
    }

    private boolean wasMoved(AccountId id) {
        return store.registry().find(CoreSections.MOVED.of(id).text(), id.toString()).isPresent();
    }
}
