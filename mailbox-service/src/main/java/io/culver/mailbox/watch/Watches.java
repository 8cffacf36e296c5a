package io.culver.mailbox.watch;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.stream.Gatherers;

/** The watches of all front ends at this node. */
public final class Watches {
    private final AccountOwners owners;
    private final Executor threads;
    private final WatchMetrics metrics;
    private final WatchSchedule schedule = new WatchSchedule();
    private final CheckQueue due;

    /** Checks of several accounts, each known by its first one. */
    private final CheckQueue dueGroups;

    /** One for each front end. */
    private final Set<Watch> open = new CopyOnWriteArraySet<>();

    private final FrontEndSessions sessions = new FrontEndSessions(open);
    private volatile boolean isLeaving;

    /**
     * Starts without watches.
     *
     * @param threads read logs
     */
    public Watches(AccountOwners owners, Executor threads, MeterRegistry meters) {
        this.owners = owners;
        this.threads = threads;
        this.metrics = new WatchMetrics(meters, this::accounts);
        due = new CheckQueue(threads, schedule::retry);
        dueGroups = new CheckQueue(threads, schedule::retry);
    }

    private int accounts() {
        return open.stream().mapToInt(Watch::accounts).sum();
    }

    /** Opens a watch for the front end of this name. */
    public Watch begin(String frontEnd) {
        Watch watch = new Watch(frontEnd, owners, schedule, threads, metrics, open::remove);
        open.add(watch);
        if (isLeaving) {
            watch.leave();
        }
        return watch;
    }

    /** The sessions at these front ends. */
    public FrontEndSessions sessions() {
        return sessions;
    }

    /**
     * Reads the logs that are due, to find changes by other nodes whose announcement was lost. To
     * be called once a second.
     */
    public void tick() {
        schedule.nextSecond().stream()
                .gather(Gatherers.windowFixed(MailboxLimits.WATCH_CHECK_GROUP))
                .forEach(group -> dueGroups.add(group.getFirst(), () -> check(group)));
    }

    /** Most logs have no news, which one read shows. The others are checked one by one. */
    private void check(List<AccountId> group) {
        Map<AccountId, ModSeq> last = group.size() > 1 ? lastChanges(group) : Map.of();
        for (AccountId account : group) {
            ModSeq seq = last.get(account);
            if (seq == null || isNews(account, seq)) {
                due.add(account, () -> check(account));
            }
        }
    }

    private Map<AccountId, ModSeq> lastChanges(List<AccountId> group) {
        try {
            return owners.lastChanges(group);
        } catch (MailException _) {
            return Map.of(); // one damaged log must not hide the news of the others
        }
    }

    private boolean isNews(AccountId account, ModSeq seq) {
        return schedule.watches(account).stream()
                .anyMatch(watch -> watch.announced(account).filter(seq::isAfter).isPresent());
    }

    /** Reads logs more often for a while: nodes may disagree about where to announce changes. */
    public void nodesChanged() {
        schedule.shorten();
    }

    private void check(AccountId account) {
        Map<Watch, ModSeq> announced = new LinkedHashMap<>();
        for (Watch watch : schedule.watches(account)) {
            watch.announced(account).ifPresent(seq -> announced.put(watch, seq));
        }
        announced.values().stream()
                .min(Comparator.comparingLong(ModSeq::value))
                .flatMap(oldest -> owners.changedSince(account, oldest))
                .ifPresent(state ->
                        announced.forEach((watch, seq) -> watch.announce(account, seq, state)));
    }

    /** Sends all front ends, including new ones, to other nodes, as this node is stopping. */
    public void leave() {
        isLeaving = true;
        open.forEach(Watch::leave);
    }
}
