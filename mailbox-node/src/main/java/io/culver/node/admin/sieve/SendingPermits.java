package io.culver.node.admin.sieve;

import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.contents.SendingCheck;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.sieve.FilterMail;
import io.culver.model.sieve.UserScripts;
import io.micrometer.core.instrument.Counter;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Decides, at the account's node, what a user's script may send. */
final class SendingPermits implements SendingCheck {
    /** So many that two accounts rarely have the same. */
    private static final int TURNS = 1024;

    private final AccountOwners owners;
    private final SentCounts counts;
    private final Clock clock;
    private final Counter limitHits;

    /** The deliveries of one account would otherwise keep overtaking each other at its row. */
    private final List<Lock> turns =
            Stream.<Lock>generate(ReentrantLock::new).limit(TURNS).toList();

    SendingPermits(AccountOwners owners, SentCounts counts, NodeEnvironment node) {
        this.owners = owners;
        this.counts = counts;
        clock = node.clock();
        limitHits = node.meters().counter("culver_limit_hits_total", "limit", "filter-addresses");
    }

    @Override
    public List<FilterMail.Permit> permit(AccountId account, List<FilterMail> mails) {
        AccountState state = owners.owner(account).cachedOutline();
        UserScripts scripts = UserScripts.of(state.annotations().values());
        Map<FilterMail, SentCounts.Target> targets = new LinkedHashMap<>();
        for (FilterMail mail : mails) {
            if (!mail.to().isEmpty()) {
                targets.put(mail, SentCounts.Target.of(budget(mail, scripts), mail.to()));
            }
        }
        Set<SentCounts.Target> counted =
                targets.isEmpty() ? Set.of() : count(account, List.copyOf(targets.values()));
        List<FilterMail.Permit> permits = new ArrayList<>();
        for (FilterMail mail : mails) {
            if (targets.containsKey(mail) && !counted.contains(targets.get(mail))) {
                limitHits.increment();
                permits.add(FilterMail.Permit.LIMITED);
            } else {
                permits.add(FilterMail.Permit.GRANTED);
            }
        }
        return permits;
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
        turn.lock();
        try {
            return counts.reach(account, targets, clock.instant());
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            counts.repair(account);
            return counts.reach(account, targets, clock.instant());
        } finally {
            turn.unlock();
        }
    }
}
