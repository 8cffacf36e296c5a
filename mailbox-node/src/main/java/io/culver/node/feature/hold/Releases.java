package io.culver.node.feature.hold;

import io.culver.mailbox.peer.StoreCopy;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.time.Clocks;
import io.culver.node.feature.hold.store.Countdown;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.feature.hold.store.MatterActions;
import io.culver.node.frame.api.StoredFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the days of releases, ends their holds, and removes the accounts from their matters. Each
 * step can be repeated, also by two nodes at once.
 */
record Releases(HoldStore store, StoredFiles files, StoreCopy copy) {
    private static final Logger log = LoggerFactory.getLogger(Releases.class);

    /** One read if there is no matter. */
    void count(Runnable giveWay) {
        store.matters().stream().forEach(it -> count(it, giveWay));
    }

    private void count(Matter matter, Runnable giveWay) {
        List<AccountId> accounts = store.accounts(matter);
        List<AccountId> ended = new ArrayList<>();
        for (AccountId account : accounts) {
            giveWay.run();
            if (hasEnded(matter, account)) {
                ended.add(account);
            }
        }
        if (!ended.isEmpty()) {
            forget(matter, ended);
        }
        if (ended.size() == accounts.size()
                && (!ended.isEmpty() || isAbandoned(matter))
                && store.accounts(matter).isEmpty()) {
            store.delete(matter);
        }
    }

    /**
     * A new matter is empty while its first holds are placed. After a crash, the daily round lists
     * them.
     */
    private boolean isAbandoned(Matter matter) {
        return Duration.between(matter.opened(), store.clock().instant())
                        .abs()
                        .compareTo(HoldLimits.VALIDITY)
                > 0;
    }

    private boolean hasEnded(Matter matter, AccountId account) {
        try {
            return store.change(account, matter.id(), stored -> stored.flatMap(this::counted))
                    .isEmpty();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            log.atWarn()
                    .addKeyValue("matter", matter.name())
                    .log("A legal hold is damaged, and cannot end; repeat 'hold add'");
            return false;
        }
    }

    private Optional<Hold> counted(Hold hold) {
        if (hold.released().isPresent() && running(hold).isEmpty()) {
            log.atWarn()
                    .addKeyValue("matter", hold.name())
                    .log(
                            "The release of a legal hold is cancelled, as the store was restored; repeat 'hold release'");
            return Optional.of(hold.withRelease(Optional.empty()));
        }
        Instant now = store.clock().instant();
        Optional<Countdown> next = hold.released().map(it -> it.at(now));
        return next.filter(it -> it.isOver(Clocks.steady(store.clock()))).isPresent()
                ? Optional.empty()
                : Optional.of(hold.seenAt(now).withRelease(next));
    }

    /** The entries of the index go last, so that an interrupted call is repeated. */
    private void forget(Matter matter, List<AccountId> ended) {
        store.deleteRequests(matter);
        MatterActions actions = store.actions(matter);
        actions.forget(
                ended.stream().map(AccountId::toString).collect(Collectors.toSet()), files::delete);
        actions.add(MatterAction.of(store.clock().instant(), MatterAction.Kind.ENDED, List.of()));
        for (AccountId account : ended) {
            store.members(matter).delete(account.toString());
            store.find(account, matter)
                    .ifPresent(it -> store.index(account, it)); // placed again meanwhile
        }
    }

    /**
     * The countdown of a hold, unless it began before a restore: an officer may have cancelled it
     * in the lost time.
     */
    Optional<Countdown> running(Hold hold) {
        return hold.released().filter(it -> copy.lastLoss().filter(it.began()::isBefore).isEmpty());
    }
}
