package io.culver.node.event.feed;

import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.Pause;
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
import io.culver.node.event.domain.EventKind;
import io.culver.node.event.domain.EventReceiver;
import io.culver.node.event.feed.EventBatch.Named;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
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

    /** A batch, and the page that it was made from. */
    record Read(EventBatch batch, EventPage page) {}

    /** Is notified of commits, and returns at once. */
    @FunctionalInterface
    interface Listener {
        void committed(AccountId account, Optional<Bookmark> base);
    }

    private final EventReceiver receiver;
    private final boolean isOfAlarms;
    private final EventEnvironment node;
    private final AccountNaming naming;
    private final ReceiverHealth health;
    private final StoredPositions positions;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /** Absent if the receiver has no address. */
    private final Optional<Senders> senders;

    private final Semaphore streams = new Semaphore(EventLimits.STREAMS);
    private volatile boolean isRemoved;

    Feed(
            EventReceiver receiver,
            Source source,
            EventEnvironment node,
            AccountNaming naming,
            ReceiverHealth health) {
        this.receiver = receiver;
        this.isOfAlarms = source == Source.ALARMS;
        this.node = node;
        this.naming = naming;
        this.health = health;
        positions = node.positionsOf(receiver, isOfAlarms);
        int count = isOfAlarms ? 1 : EventLimits.SENDERS;
        senders = receiver.address().map(_ -> new Senders(positions, node.peers(), count));
        senders.ifPresent(it -> listeners.add(it::committed));
    }

    EventReceiver receiver() {
        return receiver;
    }

    StoredPositions positions() {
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
    void streaming(Runnable stream) {
        if (!streams.tryAcquire()) {
            throw new MailException(
                    MailError.LIMIT,
                    "The receiver has %d open streams already; it needs only one"
                            .formatted(EventLimits.STREAMS));
        }
        try {
            stream.run();
        } finally {
            streams.release();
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
        Pause pause =
                time -> {
                    node.pause().forAbout(time);
                    if (isRemoved) {
                        throw new CancellationException("The receiver is removed");
                    }
                };
        senders.ifPresent(it ->
                it.start(
                        new EventCalls(this, caller, node.meters()),
                        node.copy(),
                        node.threads(),
                        node.rounds(),
                        pause));
    }

    void remove() {
        isRemoved = true;
        senders.ifPresent(Senders::stop);
    }

    boolean isRemoved() {
        return isRemoved;
    }

    /** The next events. The names are read after them, and so include each renaming before them. */
    Read read(AccountId account, LogPosition from, Optional<Bookmark> near) {
        List<EventPage> read = new ArrayList<>();
        EventSource source = node.source(isOfAlarms);
        node.background()
                .execute(() ->
                        read.add(
                                source.read(
                                        account, from, receiver.kinds(), EventLimits.BATCH, near)));
        EventPage page = read.getFirst();
        List<Named> events = new ArrayList<>();
        if (!page.events().isEmpty()) {
            PastNames names = naming.of(account);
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
        for (Named it : batch.events()) {
            EventKind kind = it.event().kind();
            node.meters()
                    .counter(
                            "culver_events_sent_total",
                            "kind",
                            kind.name().toLowerCase(Locale.ROOT))
                    .increment();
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
            if (failure.error() != MailError.NO_SUCH_ACCOUNT) {
                throw failure;
            }
            positions.forget(account, row.orElseThrow());
        }
        return true;
    }
}
