package io.culver.node.feature.webhook.feed;

import io.culver.model.DomainName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import io.culver.node.feature.webhook.domain.AccountPositions;
import io.culver.node.feature.webhook.domain.EventReceiver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The feeds of the receivers that this node knows. Those of a domain are read when they are first
 * needed. Thread-safe.
 */
final class KnownFeeds {
    /** The feeds of the receivers that existed at a time. */
    private record Known(List<Feed> feeds, Begin begun, Optional<Octets> generation) {}

    /** When a read began, and after how many calls of {@link #expire}. */
    private record Begin(Instant time, long expiries) {}

    private final EventEnvironment node;
    private final Function<EventReceiver, List<Feed>> factory;
    private final AtomicLong expiries = new AtomicLong();
    private final Group common = new Group();
    private final Map<DomainName, Group> domains = new ConcurrentHashMap<>();

    KnownFeeds(EventEnvironment node, Function<EventReceiver, List<Feed>> factory) {
        this.node = node;
        this.factory = factory;
    }

    /** Its monitor is held while it is read. */
    private final class Group {
        private volatile Known known =
                new Known(List.of(), new Begin(Instant.EPOCH, 0), Optional.empty());

        private volatile Instant failed = Instant.EPOCH;

        /** After a failure, commits do not queue up for further reads for a while. */
        List<Feed> orLastKnown(Supplier<List<Feed>> read) {
            boolean isUsable =
                    known.begun.expiries == expiries.get()
                            && !known.begun.time.equals(Instant.EPOCH);
            if (isUsable
                    && Duration.between(failed, Clocks.neverBack(node.clock()).instant())
                                    .abs()
                                    .compareTo(EventLimits.BETWEEN_READS)
                            < 0) {
                return known.feeds;
            }
            try {
                return read.get();
            } catch (MailException failure) {
                if (!isUsable || !failure.isTemporary()) {
                    throw failure;
                }
                failed = Clocks.neverBack(node.clock()).instant();
                return known.feeds;
            }
        }

        boolean isOlderThan(Duration age) {
            return Duration.between(known.begun.time, Clocks.neverBack(node.clock()).instant())
                            .abs()
                            .compareTo(age)
                    >= 0;
        }

        boolean isUnused() {
            Duration time = EventLimits.DOMAIN_KEPT.multipliedBy(2);
            return isOlderThan(time)
                    && failed.plus(time).isBefore(Clocks.neverBack(node.clock()).instant());
        }

        boolean needsReading(Duration kept) {
            return known.begun.expiries != expiries.get() || isOlderThan(kept);
        }

        void replace(List<EventReceiver> receivers, Begin begun, Optional<Octets> generation) {
            List<Feed> next = new ArrayList<>();
            for (EventReceiver receiver : receivers) {
                if (!receiver.isRemoved()) {
                    List<Feed> present = of(receiver, known.feeds);
                    present.forEach(it -> it.update(receiver));
                    next.addAll(present.isEmpty() ? factory.apply(receiver) : present);
                }
            }
            known.feeds.stream().filter(it -> !next.contains(it)).forEach(Feed::remove);
            known = new Known(List.copyOf(next), begun, generation);
        }
    }

    private static List<Feed> of(EventReceiver receiver, List<Feed> feeds) {
        return feeds.stream().filter(it -> it.receiver().number() == receiver.number()).toList();
    }

    /** The feeds of a receiver, as far as this node knows it. */
    List<Feed> of(EventReceiver receiver) {
        return of(
                receiver,
                receiver.name()
                        .domain()
                        .filter(_ -> receiver.sharesPositions())
                        .map(this::ofDomain)
                        .orElseGet(this::common));
    }

    /** The feed of a shared position, likewise. */
    Optional<Feed> of(AccountPositions.FeedKey key) {
        return key.domain().map(this::ofDomain).orElseGet(this::common).stream()
                .filter(it -> it.key().equals(key))
                .findAny();
    }

    /** Reads nothing. */
    Stream<Feed> loaded() {
        return Stream.concat(Stream.of(common), domains.values().stream())
                .flatMap(it -> it.known.feeds.stream());
    }

    /**
     * Reads the common receivers and those of busy domains, and forgets domains that are not used.
     */
    void refresh() {
        readCommon();
        domains.forEach((domain, group) -> {
            if (group.known.feeds.stream().anyMatch(Feed::isBusy)) {
                var _ = ofDomain(domain);
            } else {
                domains.computeIfPresent(
                        domain,
                        (_, it) -> it.known.generation.isPresent() && it.isUnused() ? null : it);
            }
        });
    }

    /** Makes the next use read the receivers again. Does not wait. */
    void expire() {
        expiries.incrementAndGet();
    }

    private Begin begin() {
        return new Begin(Clocks.neverBack(node.clock()).instant(), expiries.get());
    }

    private void readCommon() {
        synchronized (common) {
            Begin begun = begin();
            StoredReceivers.Common read = node.receivers().common();
            common.replace(read.receivers(), begun, read.generation());
        }
    }

    /** Includes all common receivers that were added longer ago than the time of notice. */
    List<Feed> common() {
        if (common.needsReading(EventLimits.NOTICE_TIME)) {
            synchronized (common) {
                if (common.needsReading(EventLimits.NOTICE_TIME)) {
                    readCommon();
                }
            }
        }
        return common.known.feeds;
    }

    /** As {@link #common}, for a commit, which must not fail in all accounts for one row. */
    List<Feed> commonOrLastKnown() {
        return common.orLastKnown(this::common);
    }

    List<Feed> ofDomainOrLastKnown(DomainName domain) {
        Group group = domains.get(domain);
        return group == null ? ofDomain(domain) : group.orLastKnown(() -> ofDomain(domain));
    }

    /** Whether domains may have further receivers, as of the last call of {@link #common}. */
    boolean hasDomains() {
        return common.known.generation.isPresent();
    }

    List<Feed> ofDomain(DomainName domain) {
        if (!hasDomains()) {
            return List.of();
        }
        Group group = domains.computeIfAbsent(domain, _ -> new Group());
        synchronized (group) {
            Optional<Octets> generation = common.known.generation;
            if (!generation.equals(group.known.generation)
                    || group.needsReading(EventLimits.DOMAIN_KEPT)) {
                Begin begun = begin();
                group.replace(node.receivers().sharing(Optional.of(domain)), begun, generation);
                domains.putIfAbsent(domain, group); // it may have been forgotten meanwhile
            }
            return group.known.feeds;
        }
    }
}
