package io.culver.node.feature.standby.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.NewLife;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.node.feature.standby.link.RecordKey;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * After a forced promotion, lets each account skip the numbers that the former primary may have
 * given: once, before its first use. Thread-safe.
 */
public final class SkippedNumbers {
    private record Use(AccountId account, int term) {}

    private final Store store;
    private final KnownSite site;
    private final SiteRows rows;
    private final Supplier<AccountOwners> owners;
    private final Clock clock;
    private final Semaphore room = new Semaphore(LifeLimits.ACCOUNTS_AT_ONCE, true);
    private final Cache<Use, FirstUse> uses =
            Caffeine.newBuilder()
                    .maximumSize(LifeLimits.KNOWN_RENEWALS)
                    .executor(Runnable::run)
                    .build();

    /**
     * @param store without guards, as that of the owners. A standby needs no position for the
     *     entry, as fetching an account is a use
     */
    SkippedNumbers(
            Store store,
            KnownSite site,
            SiteRows rows,
            Supplier<AccountOwners> owners,
            Clock clock) {
        this.store = store;
        this.site = site;
        this.rows = rows;
        this.owners = owners;
        this.clock = clock;
    }

    private final class FirstUse {
        private boolean isOver;

        synchronized boolean await(AccountId account, Site now) {
            isOver = isOver || Cause.MISSING_KEY.otherwise(() -> skip(account, now), false);
            return isOver;
        }
    }

    AccountId used(AccountId account) {
        var _ = tryToSkip(account);
        return account;
    }

    /**
     * Returns false if the account is damaged or lacks its key. It accepts no changes then, and
     * skips its numbers once it is repaired.
     */
    public boolean tryToSkip(AccountId account) {
        Site now = site.known();
        return !now.skipsNumbers()
                || uses.get(new Use(account, now.term()), _ -> new FirstUse()).await(account, now);
    }

    /** Records that a log which is about to be created has not come from the former primary. */
    void exempt(AccountId account) {
        if (site.known().skipsNumbers() && store.accountLog().head(account).isEmpty()) {
            markAsNew(account);
        }
    }

    /** The same for a log that is about to be replaced. */
    public void markAsNew(AccountId account) {
        rows.firstUses(account)
                .put(account.toString(), new SiteRows.LogEnd(site.known().term(), -1));
    }

    private boolean skip(AccountId account, Site now) {
        for (int attempt = 0; attempt < LifeLimits.ATTEMPTS; attempt++) {
            Optional<Head> found = store.accountLog().head(account);
            if (found.isEmpty() || found.get().isFollowing()) {
                return true;
            }
            Head head = found.get();
            Optional<SiteRows.LogEnd> known = rows.firstUse(account, now.term());
            if (known.isEmpty() && !site.current().skipsNumbers()) {
                return true; // it was added after the end
            }
            long end = known.orElseGet(() -> recordFirstUse(account, now.term(), head)).seq();
            if (end < 0 || head.seq().value() >= end + LifeLimits.NUMBERS) {
                return true;
            }
            if (head.isFrozen()) {
                return false;
            }
            if (beginLife(account, head, now.promotion().orElseThrow())) {
                return true;
            }
        }
        throw new MailException(
                MailError.UNAVAILABLE, "The account is being prepared after a promotion");
    }

    /** Returns the stored end, which is that of another node if it came first in this term. */
    private SiteRows.LogEnd recordFirstUse(AccountId account, int term, Head head) {
        var end = Optional.of(new SiteRows.LogEnd(term, head.seq().value()));
        return rows.firstUses(account)
                .update(
                        account.toString(),
                        row -> row.filter(stored -> stored.term() == term).or(() -> end))
                .orElseThrow();
    }

    /**
     * Whether the former primary may have begun a life of the account that this site does not know.
     */
    private boolean mayLackALife(AccountId account, Site.Promotion promotion) {
        return promotion.complete().isEmpty()
                || rows.leftOut(RecordKey.of(account))
                        .filter(SkippedNumbers::wasNotFollowed)
                        .isPresent();
    }

    private static boolean wasNotFollowed(LeftOut account) {
        return account.complete().isEmpty()
                || account.cause() == LeftOut.Cause.FORKED
                || account.cause() == LeftOut.Cause.REFUSED;
    }

    private boolean beginLife(AccountId account, Head head, Site.Promotion promotion) {
        boolean mayLackALife = mayLackALife(account, promotion);
        boolean renews = promotion.numbers() == Site.Numbers.RENEWING;
        Function<AccountState, Change.LifeBegun> numbers =
                state -> NewLife.afterPromotion(state, renews, mayLackALife, clock.instant());
        AccountOwners plain = owners.get();
        var uidls = new AccountUidls(store.uidls(), plain);
        Consumer<AccountState> keepUidls = state -> uidls.keepAcrossRenewal(account, state);
        room.acquireUninterruptibly();
        try {
            return CallOrigin.during(
                            Origin.UNKNOWN,
                            () -> plain.wholeState(account).beginLife(head, numbers, keepUidls))
                    .isPresent();
        } catch (MailException failure) {
            if (failure.error() != MailError.CORRUPTION || !head.isOpen()) {
                throw failure;
            }
            AccountLog.freeze(store.accountLog(), account);
            return false;
        } finally {
            room.release();
        }
    }
}
