package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.owner.LogReceiver;
import io.culver.mailbox.receiver.PositionListing;
import io.culver.mailbox.receiver.Senders;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.LogPositions;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.feature.webhook.domain.AccountPositions;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.position.SharedPositions;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the events of this node to their receivers, by a {@link Feed} for each receiver and
 * source. It creates their positions before commits and alarms. Thread-safe.
 */
public final class Feeds implements LogReceiver, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Feeds.class);

    private final EventEnvironment node;
    private final LogEvents logEvents;
    private final Feed.Commons commons;
    private final KnownFeeds known;
    private volatile boolean isLeaving;
    private volatile Duration longestWait = Duration.ZERO;
    private volatile Optional<EventCaller> caller = Optional.empty();

    /** Records positions from now on, and calls addresses once it is started. */
    public Feeds(EventEnvironment node) {
        this.node = node;
        logEvents = node.logEvents();
        commons =
                new Feed.Commons(
                        new AccountNaming(node, this::listSoon),
                        new RecentEvents(node),
                        new PositionListing(this::list, () -> false));
        known = new KnownFeeds(node, this::create);
        node.logins().onAlarm(this::beforeAlarm);
        node.peers().onMove(this::listSoon);
        Gauge.builder(
                        "culver_events_waiting_accounts",
                        this,
                        it -> it.senders().mapToInt(Senders::waiting).sum())
                .register(node.meters());
        Gauge.builder("culver_events_failing_receivers", this, Feeds::failing)
                .register(node.meters());
        Gauge.builder(
                        "culver_events_oldest_waiting_seconds",
                        this,
                        it -> (double) it.longestWait.toSeconds())
                .register(node.meters());
    }

    private Stream<Senders> senders() {
        return known.loaded().flatMap(it -> it.senders().stream());
    }

    private double failing() {
        return known.loaded()
                .map(Feed::health)
                .distinct()
                .filter(ReceiverHealth::isFailing)
                .count();
    }

    private void listSoon() {
        commons.listing().request();
        senders().forEach(Senders::listSoon);
    }

    private void list(Pass pass) {
        var backlog = new Backlog(node, known, this::resumeAll);
        if (!backlog.list(pass)) {
            commons.listing().request();
        }
        longestWait = backlog.longestWait();
    }

    /**
     * Begins to call the addresses of receivers.
     *
     * @param calls closed with this object
     */
    public void start(EventCaller calls) {
        caller = Optional.of(calls);
        startFeeds();
    }

    private void startFeeds() {
        caller.filter(_ -> !isLeaving)
                .ifPresent(calls -> known.loaded().forEach(it -> it.start(calls)));
    }

    /** While the first of them fails, commits read the list of receivers themselves. */
    public List<Round> rounds() {
        return List.of(
                Round.every(EventLimits.BETWEEN_READS, "receivers", _ -> refresh()).urgent(),
                commons.listing().round(),
                node.shared().round());
    }

    /**
     * Makes the next change read the receivers again, after their rows were written unannounced.
     */
    public void expireReceivers() {
        known.expire();
    }

    /** Reads the list of receivers. */
    void refresh() {
        known.refresh();
        startFeeds(); // also one that a commit was creating during the start
    }

    private List<Feed> create(EventReceiver receiver) {
        var health = new ReceiverHealth(receiver, node.receivers(), node.clock(), node.random());
        List<Feed> feeds =
                Stream.of(Feed.Source.values())
                        .map(source -> new Feed(receiver, source, node, commons, health))
                        .filter(it -> it.wantsAny(receiver.kinds()))
                        .toList();
        caller.filter(_ -> !isLeaving).ifPresent(calls -> feeds.forEach(it -> it.start(calls)));
        return feeds;
    }

    /**
     * The receivers that were added by or beside version 0.3, whose positions have rows of their
     * own.
     */
    public Stream<LogPositions.Receiver> withOwnRows() {
        return known.common().stream()
                .flatMap(it ->
                        it.positions() instanceof StoredPositions own
                                ? Stream.of(own.receiver())
                                : Stream.empty());
    }

    /** The receivers that want this kind of these domains. Usually reads nothing. */
    public List<EventReceiver> receivers(EventKind kind, Set<DomainName> domains) {
        return Stream.concat(
                        known.common().stream(),
                        domains.stream().flatMap(it -> known.ofDomain(it).stream()))
                .filter(it -> !it.isOfAlarms())
                .map(Feed::receiver)
                .filter(it -> it.kinds().contains(kind))
                .toList();
    }

    /** The feeds of a receiver, as far as this node knows it. */
    List<Feed> of(EventReceiver receiver) {
        return known.of(receiver);
    }

    @Override
    public Ended beforeCommit(AccountId account, List<Decided> entries) {
        if (known.commonOrLastKnown().isEmpty() && !known.hasDomains()) {
            return (_, _) -> {};
        }
        List<Feed> expecting =
                expect(
                        account,
                        logEvents.kindsOf(account, entries),
                        entries.getFirst().before().seq());
        RecentEvents recent = commons.recent();
        boolean isCalled =
                recent.has(account) || expecting.stream().anyMatch(it -> it.senders().isPresent());
        Optional<List<AccountEvent>> events =
                isCalled ? logEvents.of(account, entries) : Optional.empty();
        return (base, isAppended) -> {
            events.filter(_ -> isAppended)
                    .ifPresentOrElse(
                            it ->
                                    recent.add(
                                            account,
                                            base.seq(),
                                            entries.getLast().after().seq(),
                                            it),
                            () -> recent.forget(account));
            expecting.forEach(it -> it.committed(account, Optional.of(base)));
        };
    }

    private Runnable beforeAlarm(AccountId account, long last) {
        List<Feed> expecting = expect(account, Set.of(EventKind.ALARM), new ModSeq(last));
        return () -> expecting.forEach(it -> it.committed(account, Optional.empty()));
    }

    /** Stores a position for each feed that wants such events of this account. */
    private List<Feed> expect(AccountId account, Set<EventKind> kinds, ModSeq base) {
        List<Feed> expecting = kinds.isEmpty() ? List.of() : wanting(account, kinds);
        Set<AccountPositions.FeedKey> sharing = new HashSet<>();
        for (Feed it : expecting) {
            if (it.positions() instanceof StoredPositions own) {
                own.expect(account, base);
            } else {
                sharing.add(it.key());
            }
        }
        if (!sharing.isEmpty()) {
            node.shared().expect(account, sharing, base);
        }
        return expecting;
    }

    private List<Feed> wanting(AccountId account, Set<EventKind> kinds) {
        List<Feed> common = known.commonOrLastKnown();
        boolean needsDomain =
                known.hasDomains()
                        || common.stream()
                                .anyMatch(it ->
                                        it.wantsAny(kinds)
                                                && it.receiver().name().domain().isPresent());
        Set<DomainName> domains = needsDomain ? node.names().domainsOf(account) : Set.of();
        return Stream.concat(
                        common.stream(),
                        domains.stream().flatMap(it -> known.ofDomainOrLastKnown(it).stream()))
                .filter(it ->
                        it.wantsAny(kinds)
                                && it.receiver()
                                        .name()
                                        .domain()
                                        .map(domains::contains)
                                        .orElse(true))
                .toList();
    }

    @Override
    public void resume(AccountId account, int number) {
        if (number == SharedPositions.NUMBER) {
            resumeAll(account, node.shared().read(account));
        } else {
            known.common().stream()
                    .filter(it -> it.positions().number() == number)
                    .forEach(feed -> feed.senders().ifPresent(it -> it.resume(account)));
        }
    }

    private void resumeAll(AccountId account, AccountPositions positions) {
        commons.recent().forget(account);
        positions
                .receivers()
                .keySet()
                .forEach(key ->
                        known.of(key).flatMap(Feed::senders).ifPresent(it -> it.resume(account)));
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
        leave();
        senders().forEach(Senders::stop);
        caller.ifPresent(EventCaller::close);
        senders().forEach(Senders::awaitStop);
        try {
            node.shared().storeAll();
        } catch (MailException failure) {
            log.atWarn()
                    .setCause(failure)
                    .log("Positions of receivers not stored; the last events are sent again");
        }
    }
}
