package io.culver.node.feature.hold;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Visits each account under hold: lists it in its matters, completes their records, and measures
 * what they keep.
 */
record DailyCheck(
        HoldStore store,
        AccountStates states,
        AccountOwners owners,
        AccountDirectory directory,
        AccountChanges changes,
        Approvals approvals) {
    private static final Logger log = LoggerFactory.getLogger(DailyCheck.class);

    /** Returns the number of accounts that are too large. */
    int run(DirectorySlice slice, Runnable giveWay) {
        int oversized = 0;
        for (AccountId account : store.in(slice).keySet()) {
            giveWay.run();
            try {
                oversized += check(account, store.holdsOf(account)) ? 1 : 0;
            } catch (MailException failure) {
                log.atWarn()
                        .addKeyValue("account", account)
                        .setCause(failure)
                        .log("A legal hold was not checked; the next pass retries");
            }
        }
        return oversized;
    }

    private boolean check(AccountId account, List<Hold> holds) {
        // A crash or a forced promotion can leave a hold that no matter lists, and that nobody
        // could release.
        holds.forEach(it -> store.index(account, it));
        for (Hold hold : holds) {
            store.matters().of(hold).ifPresent(it -> complete(it, account, hold));
        }
        List<Hold> oversized = oversized(account, holds);
        for (Hold hold : holds) {
            store.matters().of(hold).ifPresent(it -> mark(it, account, oversized.contains(hold)));
        }
        return !oversized.isEmpty();
    }

    private void complete(Matter matter, AccountId account, Hold hold) {
        changes.compare(matter, account);
        List<AccountId> successors =
                new Custodian(account, hold.login(), Optional.of(hold))
                        .successors(directory, store.registry());
        store.changeMember(matter, account, it -> it.followedBy(successors));
        approvals.finishWithdrawals(matter);
    }

    private void mark(Matter matter, AccountId account, boolean isOversized) {
        store.changeMember(matter, account, it -> it.sized(isOversized));
    }

    /** Each hold counts from its own beginning, so that it reveals no earlier one. */
    private List<Hold> oversized(AccountId account, List<Hold> holds) {
        boolean canGrow = states.of(account) == KeptAccount.State.IN_USE;
        Optional<Long> quota =
                canGrow
                        ? owners.currentQuota(account).limits().of(QuotaResource.STORAGE)
                        : Optional.empty();
        if (quota.isEmpty()) {
            return List.of();
        }
        var kept = new KeptOctets(holds.stream().map(DailyCheck::begin).toList());
        AccountState last = owners.shipped(account).replay(kept);
        return holds.stream()
                .filter(it ->
                        Math.ceilDiv(kept.since(begin(it), last), HoldLimits.QUOTAS) > quota.get())
                .toList();
    }

    private static Instant begin(Hold hold) {
        return hold.keptFrom().orElse(hold.placed());
    }

    /** The number of accounts with an address that leads to an account outside their matter. */
    int countReaddressed(DirectorySlice slice) {
        int count = 0;
        for (var it : store.in(slice).entrySet()) {
            if (it.getValue().holds().stream().anyMatch(hold -> isReaddressed(it.getKey(), hold))) {
                count++;
            }
        }
        return count;
    }

    private boolean isReaddressed(AccountId account, Hold hold) {
        return hold.released().isEmpty()
                && new Custodian(account, hold.login(), Optional.of(hold))
                        .successors(directory, store.registry()).stream()
                                .anyMatch(it -> !isHeldFor(hold.matter(), it));
    }

    private boolean isHeldFor(String matter, AccountId account) {
        return store.soundHoldsOf(account).stream().anyMatch(it -> it.matter().equals(matter));
    }
}
