package io.culver.node.event.feed;

import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.mailbox.receiver.Senders;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.ModSeq;
import io.culver.node.event.domain.EventKind;
import io.culver.node.event.domain.EventReceiver;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Passes the events of this node to their receivers, by a {@link Feed} for each receiver and
 * source. It reads the list of receivers in the background, so that a commit need not, and creates
 * their positions before commits and alarms. Thread-safe.
 */
public final class Feeds implements LogReceiver, AutoCloseable {

    /** The feeds of the receivers that existed at a time. */
    private record Known(List<Feed> feeds, Instant time) {}

    private final EventEnvironment node;
    private final LogEvents logEvents;
    private final AccountNaming naming;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Known known = new Known(List.of(), Instant.EPOCH);
    private volatile boolean isLeaving;
    private Optional<EventCaller> caller = Optional.empty();

    /** Records positions from now on, and calls addresses once it is started. */
    public Feeds(EventEnvironment node) {
        this.node = node;
        logEvents = node.logEvents();
        naming = new AccountNaming(node, this::listSoon);
        node.logins().onAlarm(this::beforeAlarm);
        node.peers().onMove(this::listSoon);
        Gauge.builder(
                        "culver_events_waiting_accounts",
                        this,
                        it -> it.senders().mapToInt(Senders::waiting).sum())
                .register(node.meters());
        Gauge.builder("culver_events_failing_receivers", this, Feeds::failing)
                .register(node.meters());
    }

    private Stream<Senders> senders() {
        return known.feeds().stream().flatMap(it -> it.senders().stream());
    }

    private double failing() {
        return known.feeds().stream()
                .map(Feed::health)
                .distinct()
                .filter(ReceiverHealth::isFailing)
                .count();
    }

    private void listSoon() {
        senders().forEach(Senders::listSoon);
    }

    /**
     * Begins to call the addresses of receivers.
     *
     * @param calls closed with this object
     */
    public void start(EventCaller calls) {
        lock.lock();
        try {
            caller = Optional.of(calls);
            known.feeds().forEach(it -> it.start(calls));
        } finally {
            lock.unlock();
        }
    }

    /**
     * Keeps the list of receivers current. While this round fails, commits read the list
     * themselves.
     */
    public Round round() {
        return Round.every(EventLimits.BETWEEN_READS, "receivers", _ -> refresh()).urgent();
    }

    /** Reads the list of receivers. */
    void refresh() {
        lock.lock();
        try {
            Instant begun = node.clock().instant();
            Set<Integer> numbers = new HashSet<>();
            List<Feed> feeds = new ArrayList<>();
            for (EventReceiver receiver : node.receivers().all()) {
                if (!receiver.isRemoved()) {
                    numbers.add(receiver.number());
                    List<Feed> present = of(receiver);
                    feeds.addAll(present.isEmpty() ? create(receiver) : present);
                }
            }
            known.feeds().stream()
                    .filter(it -> !numbers.contains(it.receiver().number()))
                    .forEach(Feed::remove);
            known = new Known(List.copyOf(feeds), begun);
        } finally {
            lock.unlock();
        }
    }

    private List<Feed> create(EventReceiver receiver) {
        var health = new ReceiverHealth(receiver, node.receivers(), node.clock(), node.random());
        List<Feed> feeds =
                Stream.of(Feed.Source.values())
                        .map(source -> new Feed(receiver, source, node, naming, health))
                        .filter(it -> it.wantsAny(receiver.kinds()))
                        .toList();
        caller.filter(_ -> !isLeaving).ifPresent(calls -> feeds.forEach(it -> it.start(calls)));
        return feeds;
    }

    /** The feeds of a receiver, as far as this node knows it. */
    List<Feed> of(EventReceiver receiver) {
        return known.feeds().stream()
                .filter(it -> it.receiver().number() == receiver.number())
                .toList();
    }

    /** Includes all receivers that were added longer ago than the time of notice. */
    private List<Feed> current() {
        if (isOld()) {
            lock.lock();
            try {
                if (isOld()) {
                    refresh();
                }
            } finally {
                lock.unlock();
            }
        }
        return known.feeds();
    }

    private boolean isOld() {
        return Duration.between(known.time(), node.clock().instant())
                        .abs()
                        .compareTo(EventLimits.NOTICE_TIME)
                >= 0;
    }

    @Override
    public Consumer<Bookmark> beforeCommit(AccountId account, List<Decided> entries) {
        List<Feed> all = current();
        if (all.isEmpty()) {
            return _ -> {};
        }
        List<Feed> expecting =
                expect(
                        all,
                        account,
                        logEvents.kindsOf(account, entries),
                        entries.getFirst().before().seq());
        return base -> expecting.forEach(it -> it.committed(account, Optional.of(base)));
    }

    private Runnable beforeAlarm(AccountId account, long last) {
        List<Feed> expecting =
                expect(current(), account, Set.of(EventKind.ALARM), new ModSeq(last));
        return () -> expecting.forEach(it -> it.committed(account, Optional.empty()));
    }

    /** Stores a position for each feed that wants such events of this account. */
    private List<Feed> expect(
            List<Feed> all, AccountId account, Set<EventKind> kinds, ModSeq base) {
        List<Feed> wanting = all.stream().filter(it -> it.wantsAny(kinds)).toList();
        boolean needsDomain =
                wanting.stream().anyMatch(it -> it.receiver().name().domain().isPresent());
        Set<DomainName> domains = needsDomain ? node.names().domainsOf(account) : Set.of();
        List<Feed> expecting =
                wanting.stream()
                        .filter(it ->
                                it.receiver().name().domain().map(domains::contains).orElse(true))
                        .toList();
        expecting.forEach(it -> it.positions().expect(account, base));
        return expecting;
    }

    @Override
    public void resume(AccountId account, int number) {
        known.feeds().stream()
                .filter(it -> it.positions().receiver().number() == number)
                .forEach(feed -> feed.senders().ifPresent(it -> it.resume(account)));
    }

    /** Ends the streams, so that their clients use another node. */
    public void leave() {
        isLeaving = true;
    }

    boolean isLeaving() {
        return isLeaving;
    }

    /** Stops sending, and stores the positions. To be called once pauses throw. */
    @Override
    public void close() {
        lock.lock();
        try {
            leave();
            senders().forEach(Senders::stop);
            caller.ifPresent(EventCaller::close);
            caller.ifPresent(_ -> senders().forEach(Senders::awaitStop));
        } finally {
            lock.unlock();
        }
    }
}
