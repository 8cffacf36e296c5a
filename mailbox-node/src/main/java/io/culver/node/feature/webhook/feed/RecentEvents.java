package io.culver.node.feature.webhook.feed;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.store.LogPosition;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.login.PastNames;
import io.culver.model.time.Clocks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The events of this node's latest commits, so that receivers that keep up read no log, and share
 * the other reads. Thread-safe.
 */
final class RecentEvents {
    /** Events, and the names that the account had after them. */
    record Found(EventPage page, PastNames names) {}

    private final EventEnvironment node;
    private final Cache<AccountId, Commits> accounts;

    RecentEvents(EventEnvironment node) {
        this.node = node;
        accounts =
                Caffeine.newBuilder()
                        .maximumWeight(EventLimits.RECENT_EVENTS)
                        .weigher((AccountId _, Commits it) -> 1 + it.events.size())
                        .expireAfterWrite(EventLimits.RECENT_TIME)
                        .ticker(() -> Clocks.ticks(node.clock()))
                        .executor(Runnable::run)
                        .build();
    }

    /** All events after {@code base}, up to {@code end}. */
    private final class Commits {
        private final ModSeq base;
        private final ModSeq end;
        private final List<AccountEvent> events;
        private final Map<ModSeq, Optional<Found>> read = new HashMap<>();

        Commits(ModSeq base, ModSeq end, List<AccountEvent> events) {
            this.base = base;
            this.end = end;
            this.events = events;
        }

        Commits followedBy(Commits next) {
            if (end.isAfter(next.base)) {
                return new Commits(end, end, List.of()); // reported out of order
            }
            return end.equals(next.base) && events.size() + next.events.size() <= EventLimits.BATCH
                    ? new Commits(
                            base,
                            next.end,
                            Stream.concat(events.stream(), next.events.stream()).toList())
                    : next;
        }

        synchronized Optional<Found> after(AccountId account, ModSeq known) {
            return read.computeIfAbsent(
                    known,
                    _ -> {
                        var page =
                                new EventPage(
                                        events.stream()
                                                .filter(it -> it.number() > known.value())
                                                .toList(),
                                        LogPosition.after(end),
                                        true,
                                        Optional.empty());
                        return node.names()
                                .findRecent(account)
                                .map(it ->
                                        new Found(node.logEvents().described(account, page), it));
                    });
        }
    }

    boolean has(AccountId account) {
        return accounts.getIfPresent(account) != null;
    }

    /** Adds all events of a commit that was appended. */
    void add(AccountId account, ModSeq base, ModSeq end, List<AccountEvent> events) {
        accounts.asMap().merge(account, new Commits(base, end, events), Commits::followedBy);
    }

    /** To be called when the log may have wanted entries that were not added. */
    void forget(AccountId account) {
        accounts.invalidate(account);
    }

    /**
     * The events of all kinds from a position to this node's last commit. Absent if the log must be
     * read.
     */
    Optional<Found> after(AccountId account, LogPosition from) {
        return Optional.ofNullable(accounts.getIfPresent(account))
                .filter(it ->
                        from.part() == 0
                                && !it.base.isAfter(from.known())
                                && it.end.isAfter(from.known()))
                .flatMap(it -> it.after(account, from.known()));
    }
}
