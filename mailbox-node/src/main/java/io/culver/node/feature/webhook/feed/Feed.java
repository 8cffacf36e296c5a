package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.receiver.PositionListing;
import io.culver.mailbox.receiver.Positions;
import io.culver.mailbox.receiver.Senders;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.PastNames;
import io.culver.node.feature.webhook.domain.AccountPositions;
import io.culver.node.feature.webhook.domain.AccountShare;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.EventBatch.Named;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The events of one source for one receiver, on this node. Thread-safe. */
final class Feed {
    private static final Logger log = LoggerFactory.getLogger(Feed.class);

    /** Where events come from: the log of an account, or the alarms in its login history. */
    enum Source {
        LOG,
        ALARMS
    }

    /** What the feeds of a node have in common. */
    record Commons(AccountNaming naming, RecentEvents recent, PositionListing listing) {}

    /** A batch, and the page that it was made from. */
    record Read(EventBatch batch, EventPage page) {}

    /** Is notified of commits, and returns at once. */
    @FunctionalInterface
    interface Listener {
        void committed(AccountId account, Optional<Bookmark> base);
    }

    private volatile EventReceiver receiver;
    private final boolean isOfAlarms;
    private final EventEnvironment node;
    private final Commons commons;
    private final ReceiverHealth health;
    private final Positions positions;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /** Absent if the receiver has no address. */
    private final Optional<Senders> senders;

    private final List<AccountShare> streams = new ArrayList<>();
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private volatile boolean isRemoved;

    Feed(
            EventReceiver receiver,
            Source source,
            EventEnvironment node,
            Commons commons,
            ReceiverHealth health) {
        this.receiver = receiver;
        this.isOfAlarms = source == Source.ALARMS;
        this.node = node;
        this.commons = commons;
        this.health = health;
        positions =
                receiver.sharesPositions()
                        ? node.shared().of(key(), receiver.address().isPresent())
                        : node.positionsOf(receiver, isOfAlarms);
        int count = isOfAlarms ? 1 : EventLimits.SENDERS;
        senders =
                receiver.address()
                        .map(_ ->
                                positions instanceof StoredPositions own
                                        ? new Senders(own, node.peers(), count)
                                        : new Senders(
                                                positions, commons.listing, node.peers(), count));
        senders.ifPresent(it -> listeners.add(it::committed));
    }

    EventReceiver receiver() {
        return receiver;
    }

    /** Takes the receiver as it was read last, with its present keys. */
    void update(EventReceiver same) {
        receiver = same;
    }

    AccountPositions.FeedKey key() {
        return receiver.positionKey(isOfAlarms);
    }

    /** As {@link EventEnvironment#withPosition}. */
    Stream<AccountId> withPosition() {
        return node.withPosition(receiver, isOfAlarms);
    }

    /** Whether it has a stream, or accounts to send. */
    synchronized boolean isBusy() {
        return !streams.isEmpty() || senders.filter(it -> it.waiting() > 0).isPresent();
    }

    Positions positions() {
        return positions;
    }

    ReceiverHealth health() {
        return health;
    }

    Optional<Senders> senders() {
        return senders;
    }

    boolean isOfAlarms() {
        return isOfAlarms;
    }

    boolean wantsAny(Set<EventKind> kinds) {
        return kinds.stream()
                .anyMatch(it ->
                        (it == EventKind.ALARM) == isOfAlarms && receiver.kinds().contains(it));
    }

    /** Runs a stream. Fails with {@code LIMIT} if too many are open. */
    void streaming(AccountShare share, Runnable stream) {
        synchronized (this) {
            int same = Collections.frequency(streams, share);
            if (same >= EventLimits.STREAMS || streams.size() >= EventLimits.SHARES) {
                throw new MailException(
                        MailError.LIMIT,
                        "The receiver has %s open streams already; it needs only one for each share"
                                .formatted(streams.size()));
            }
            streams.add(share);
        }
        try {
            stream.run();
        } finally {
            synchronized (this) {
                streams.remove(share);
            }
        }
    }

    /** Returns what ends the notifications. */
    Runnable listen(Listener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    void committed(AccountId account, Optional<Bookmark> base) {
        listeners.forEach(it -> it.committed(account, base));
    }

    /** Begins to call the receiver's address, if it has one. */
    void start(EventCaller caller) {
        if (isStarted.getAndSet(true)) {
            return;
        }
        Pause pause =
                time -> {
                    node.pause().forAbout(time);
                    if (isRemoved) {
                        throw new CancellationException("The receiver is removed");
                    }
                };
        var calls = new EventCalls(this, caller, node.meters());
        if (receiver.sharesPositions()) {
            senders.ifPresent(it -> it.start(calls, node.copy(), node.threads(), pause));
        } else {
            senders.ifPresent(
                    it -> it.start(calls, node.copy(), node.threads(), node.rounds(), pause));
        }
    }

    void remove() {
        isRemoved = true;
        senders.ifPresent(Senders::stop);
    }

    boolean isRemoved() {
        return isRemoved;
    }

    /** The next events. The names are read after them, and so include each renaming before them. */
    Read read(AccountId account, LogPosition from, int limit, Optional<Bookmark> near) {
        if (senders.isPresent()
                && !isOfAlarms
                && !health.isFailing()
                && receiver.sharesPositions()) {
            Optional<RecentEvents.Found> recent = commons.recent.after(account, from);
            if (recent.isPresent()) {
                EventPage all = recent.get().page();
                return named(
                        account,
                        all.with(
                                all.events().stream()
                                        .filter(it -> receiver.kinds().contains(it.kind()))
                                        .toList()),
                        recent.get()::names);
            }
        }
        List<EventPage> read = new ArrayList<>();
        EventSource source = node.source(isOfAlarms);
        node.background()
                .execute(() -> read.add(source.read(account, from, receiver.kinds(), limit, near)));
        return named(account, read.getFirst(), () -> commons.naming.of(account));
    }

    private Read named(AccountId account, EventPage page, Supplier<PastNames> naming) {
        List<Named> events = new ArrayList<>();
        if (!page.events().isEmpty()) {
            PastNames names = naming.get();
            page.events()
                    .forEach(it ->
                            nameAt(names, it.time())
                                    .ifPresent(name -> events.add(new Named(name, it))));
        }
        return new Read(new EventBatch(events, new Receipt(account, isOfAlarms, page.end())), page);
    }

    /**
     * Absent if the account was in another domain at that time. If it is in another one now, the
     * receiver gets the name from then.
     */
    private Optional<LoginName> nameAt(PastNames names, Instant time) {
        Optional<DomainName> domain = receiver.name().domain();
        if (domain.isEmpty()) {
            return Optional.of(names.current());
        }
        Predicate<LoginName> isInside = it -> node.names().domainOf(it).equals(domain);
        return names.at(time)
                .filter(isInside)
                .map(then -> isInside.test(names.current()) ? names.current() : then);
    }

    /** Counts events that the receiver was given. */
    void sent(EventBatch batch) {
        Map<EventKind, Integer> counts = new EnumMap<>(EventKind.class);
        batch.events().forEach(it -> counts.merge(it.event().kind(), 1, Integer::sum));
        for (var it : counts.entrySet()) {
            EventKind kind = it.getKey();
            node.meters()
                    .counter(
                            "culver_events_sent_total",
                            "kind",
                            kind.name().toLowerCase(Locale.ROOT))
                    .increment(it.getValue());
            if (kind == EventKind.LOST) {
                log.atWarn()
                        .addKeyValue("receiver", receiver.name())
                        .addKeyValue("account", batch.account())
                        .log("Events waited longer than the retention; they are lost");
            }
        }
    }

    /** Moves a position forward. Returns false if the receipt is beyond the source's end. */
    boolean confirm(Receipt receipt) {
        AccountId account = receipt.account();
        Optional<Stored> row = positions.find(account);
        try {
            if (row.isPresent()) {
                int order =
                        receipt.position()
                                .compareTo(
                                        LogPosition.after(node.source(isOfAlarms).last(account)));
                if (order > 0) {
                    return false;
                }
                positions.confirm(account, row.get(), receipt.position(), order == 0);
            }
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_ACCOUNT);
            positions.forget(account, row.orElseThrow());
        }
        return true;
    }
}
