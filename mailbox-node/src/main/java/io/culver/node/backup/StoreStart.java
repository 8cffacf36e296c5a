package io.culver.node.backup;

import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Parallel;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.AccountLives;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.LostChanges;
import io.culver.storage.UnusableStoreException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares an embedded store that is a backup, or has lost changes: what it has given since is
 * unknown, so every account begins a new life. To be run before any client is served.
 */
public record StoreStart(
        Store store,
        AccountOwners owners,
        StoreCopy copy,
        Executor threads,
        Clock clock,
        RandomGenerator random) {
    private static final Logger log = LoggerFactory.getLogger(StoreStart.class);

    /**
     * Does nothing to any other store, but warns while it is a copy.
     *
     * @throws UnusableStoreException if the store fails; the next start begins again
     */
    public void run() {
        LostChanges lost = store.lostChanges();
        if (lost.exist()) {
            try {
                if (lost.isBackup()) {
                    copy.mark();
                    new RestoredLabels(store, clock.instant()).markAsCopy();
                }
                beginLives();
            } catch (MailException e) {
                throw new UnusableStoreException(
                        "the store has lost changes, and mailboxes cannot get a new UIDVALIDITY: "
                                + e.getMessage(),
                        e);
            }
            lost.forget();
        }
        try {
            copy.since()
                    .ifPresent(it ->
                            log.atWarn()
                                    .addKeyValue("since", it)
                                    .log("Store is a copy of a backup; " + StoreCopy.CONSEQUENCE));
        } catch (MailException _) {
            // A damaged row must not keep mail from being served. Those who need the mark retry.
        }
    }

    /** Also of deleted accounts: the former life may have undeleted them. */
    private void beginLives() {
        List<AccountId> all = new ArrayList<>();
        store.accounts().directory().forEach(it -> all.add(it.account()));
        int named = all.size();
        store.accounts().directory().forEachDeletion(it -> all.add(it.entry().account()));
        var lives = new AccountLives(owners, store.uidls(), Peers.NONE, random);
        Instant lastKept =
                all.stream()
                        .gather(Gatherers.windowFixed(LifeLimits.ACCOUNTS_AT_ONCE))
                        .flatMap(some ->
                                Parallel.map(threads, some, it -> begin(it, lives)).stream())
                        .flatMap(Optional::stream)
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.EPOCH);
        log.atWarn()
                .addKeyValue("accounts", named)
                .addKeyValue("after", lastKept)
                .log("Changes are lost; all mailboxes have a new UIDVALIDITY");
    }

    /** Returns the time of the account's last change before it. */
    private Optional<Instant> begin(AccountId account, AccountLives lives) {
        try {
            return lives.begin(account, Optional.empty()).window().lastTime();
        } catch (MailException e) {
            if (e.error() == MailError.CORRUPTION) {
                log.atWarn()
                        .addKeyValue("account", account)
                        .addKeyValue("reason", e.getMessage())
                        .log("Account accepts no changes; run culver account resync once it does");
            } else if (e.error() != MailError.NO_SUCH_ACCOUNT) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
