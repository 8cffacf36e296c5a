package io.culver.node.admin.sieve;

import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.contents.SendingCheck;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.standing.AccountPause;
import io.culver.mailbox.standing.Pauses;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.sieve.FilterMail;
import io.culver.model.sieve.UserScripts;
import io.culver.runtime.Locks;
import io.micrometer.core.instrument.Counter;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Decides, at the account's node, what the scripts of an account may send. */
final class SendingPermits implements SendingCheck {
    /** So many that two accounts rarely have the same. */
    private static final int TURNS = 1024;

    private final AccountOwners owners;
    private final Pauses pauses;
    private final StoreCopy copy;
    private final SentCounts counts;
    private final Clock clock;
    private final Counter limitHits;

    /** The deliveries of one account would otherwise keep overtaking each other at its row. */
    private final List<Lock> turns =
            Stream.<Lock>generate(ReentrantLock::new).limit(TURNS).toList();

    SendingPermits(
            AccountOwners owners,
            Pauses pauses,
            StoreCopy copy,
            SentCounts counts,
            NodeEnvironment node) {
        this.owners = owners;
        this.pauses = pauses;
        this.copy = copy;
        this.counts = counts;
        clock = node.clock();
        limitHits = node.meters().counter("culver_limit_hits_total", "limit", "filter-addresses");
    }

    @Override
    public List<FilterMail.Permit> permit(
            AccountId account, LoginName user, List<FilterMail> mails) {
        if (copy.since().isPresent() && copy.hasNeverServed()) {
            return Collections.nCopies(mails.size(), FilterMail.Permit.REHEARSAL);
        }
        Map<FilterMail, FilterMail.Permit> withheld = new HashMap<>();
        List<FilterMail> own = new ArrayList<>(mails);
        own.removeIf(FilterMail::isGlobal);
        if (!own.isEmpty()) {
            AccountState state = owners.owner(account).cachedOutline();
            paused(account, pauses.of(account, user, state), own)
                    .forEach(it -> withheld.put(it, FilterMail.Permit.PAUSED));
            own.removeIf(it -> withheld.containsKey(it) || it.to().isEmpty());
            limited(account, state, own).forEach(it -> withheld.put(it, FilterMail.Permit.LIMITED));
        }
        return mails.stream()
                .map(it -> withheld.getOrDefault(it, FilterMail.Permit.GRANTED))
                .toList();
    }

    private List<FilterMail> paused(
            AccountId account, AccountPause cached, List<FilterMail> mails) {
        if (!cached.standing().hasEnded()) {
            return List.of();
        }
        // Another node may just have stored or ended a confirmation.
        AccountState state = owners.owner(account).currentOutline();
        AccountPause pause = AccountPause.of(cached.standing(), state);
        var filters = new PausedFilters(UserScripts.of(state.annotations().values()), pause::holds);
        return mails.stream().filter(it -> pause.isOn() && !filters.permits(it)).toList();
    }

    /** Counts the others. */
    private List<FilterMail> limited(
            AccountId account, AccountState state, List<FilterMail> mails) {
        if (mails.isEmpty()) {
            return List.of();
        }
        UserScripts scripts = UserScripts.of(state.annotations().values());
        Map<FilterMail, SentCounts.Target> targets = new LinkedHashMap<>();
        mails.forEach(it -> targets.put(it, SentCounts.Target.of(budget(it, scripts), it.to())));
        Set<SentCounts.Target> counted = count(account, List.copyOf(targets.values()));
        targets.values().removeIf(counted::contains);
        limitHits.increment(targets.size());
        return List.copyOf(targets.keySet());
    }

    private static SentCounts.Budget budget(FilterMail mail, UserScripts scripts) {
        if (mail.kind() != FilterMail.Kind.FORWARD) {
            return SentCounts.Budget.SENDERS;
        }
        return scripts.texts().values().stream().anyMatch(it -> SieveText.hasAddress(it, mail.to()))
                ? SentCounts.Budget.WRITTEN
                : SentCounts.Budget.COMPUTED;
    }

    private Set<SentCounts.Target> count(AccountId account, List<SentCounts.Target> targets) {
        Lock turn = turns.get(Math.floorMod(account.hashCode(), TURNS));
        return Locks.get(turn, () -> counts.reach(account, targets, clock.instant()));
    }
}
