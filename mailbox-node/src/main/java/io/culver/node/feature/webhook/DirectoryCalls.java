package io.culver.node.feature.webhook;

import io.culver.accounts.store.NameList;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.DomainName;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.EventCaller;
import io.culver.node.feature.webhook.feed.EventEnvironment;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.feature.webhook.feed.EventSections;
import io.culver.node.feature.webhook.feed.Receivers;
import io.culver.node.frame.api.Journal;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts the journals of receivers to their addresses. The node that appends an event sends it; one
 * node also looks at all journals every few minutes. Each sender continues at the stored position,
 * so events first arrive in their order, and may arrive again. Thread-safe.
 */
public final class DirectoryCalls {
    private static final Logger log = LoggerFactory.getLogger(DirectoryCalls.class);
    private static final String POSITION = "position";
    private static final int SECTIONS = 4;

    /** The number and the id of the last event that a receiver has accepted. */
    public record Position(long number, String id) {}

    private final EventEnvironment node;
    private final DirectoryEvents events;
    private final Receivers receivers;
    private final Webhooks webhooks;

    /** The receivers with journals. */
    private final NameList listed;

    /**
     * The receivers to which this node is sending, each with whether more was appended meanwhile.
     */
    private final Map<EventReceiver.Name, Boolean> sending = new ConcurrentHashMap<>();

    DirectoryCalls(
            EventEnvironment node, DirectoryEvents events, Receivers receivers, Webhooks webhooks) {
        this.node = node;
        this.events = events;
        this.receivers = receivers;
        this.webhooks = webhooks;
        listed = new NameList(node.registry(), EventSections.JOURNALS::at, SECTIONS);
        events.onAppend(this::wake);
        receivers.onRemoval(this::forget);
    }

    /** To be called before the receiver is added. */
    void expect(EventReceiver.Name name) {
        listed.add(name.toString());
    }

    private void forget(EventReceiver receiver) {
        if (EventKind.needJournal(receiver.kinds())) {
            events.journal(receiver).delete();
            events.table(receiver, Position.class).delete(POSITION);
            listed.delete(receiver.name().toString());
        }
    }

    /**
     * Deletes the entries of receivers of this domain whose adding has failed. Reads the whole
     * list.
     */
    void forgetAll(DomainName domain) {
        listed.after("")
                .filter(it -> it.endsWith("@" + domain))
                .filter(it -> receivers.find(EventReceiver.Name.parse(it)).isEmpty())
                .forEach(listed::delete);
    }

    /** The number of events that wait for a receiver with an address. */
    long waiting(EventReceiver receiver) {
        return EventKind.needJournal(receiver.kinds()) && receiver.address().isPresent()
                ? events.journal(receiver).head().countAfter(sent(receiver))
                : 0;
    }

    /** After a restore, the position can be ahead of the journal. Then all is sent again. */
    private long sent(EventReceiver receiver) {
        return events.table(receiver, Position.class)
                .findIfSound(POSITION)
                .filter(position ->
                        events.journal(receiver).after(position.number - 1, 1).stream()
                                .map(DirectoryEvent::of)
                                .anyMatch(it -> it.id().equals(position.id)))
                .map(Position::number)
                .orElse(0L);
    }

    List<Round> rounds() {
        return List.of(
                Round.every(
                        EventLimits.LONGEST_PAUSE, "journals", pass -> lead(pass, this::resumeAll)),
                Round.every(
                        Journal.BETWEEN_EXPIRIES,
                        "old-events",
                        pass -> lead(pass, this::expireAll)));
    }

    private void lead(Pass pass, Consumer<Runnable> work) {
        if (pass.leads() && !node.copy().isHeld()) {
            work.accept(pass::giveWay);
        } else {
            pass.nextAfter(EventLimits.LONGEST_PAUSE); // this node may lead by then
        }
    }

    void resumeAll(Runnable between) {
        forEach(
                between,
                receiver -> {
                    events.settleAbandoned(receiver);
                    if (waiting(receiver) > 0) {
                        wake(receiver.name());
                    }
                });
    }

    void expireAll(Runnable between) {
        forEach(between, events::expire);
    }

    private void forEach(Runnable between, Consumer<EventReceiver> work) {
        listed.after("")
                .forEach(name -> {
                    between.run();
                    try {
                        receivers.find(EventReceiver.Name.parse(name)).ifPresent(work);
                    } catch (MailException failure) {
                        log.atDebug()
                                .setCause(failure)
                                .log("Journal not read; the next round retries");
                    }
                });
    }

    private void wake(EventReceiver.Name name) {
        if (!sending.merge(name, false, (_, _) -> true)) {
            Parallel.detach("sends later events, too", node.threads(), () -> sendWhileWoken(name));
        }
    }

    private void sendWhileWoken(EventReceiver.Name name) {
        try {
            do {
                sendAll(name);
            } while (sending.computeIfPresent(name, (_, hasMore) -> hasMore ? false : null)
                    != null);
        } catch (RuntimeException failure) {
            sending.remove(name);
            log.atDebug().setCause(failure).log("Journal not sent; the next round retries");
        }
    }

    private void sendAll(EventReceiver.Name name) {
        Duration pause = EventLimits.FIRST_PAUSE;
        while (true) {
            node.copy().awaitOriginal(node.pause()::forAbout);
            Optional<EventReceiver> found =
                    receivers.find(name).filter(it -> !it.isRemoved() && it.address().isPresent());
            List<DirectoryEvent> batch =
                    found.stream()
                            .flatMap(it ->
                                    events.journal(it).after(sent(it), EventLimits.BATCH).stream())
                            .map(DirectoryEvent::of)
                            .toList();
            if (batch.isEmpty()) {
                return;
            }
            EventReceiver receiver = found.orElseThrow();
            Optional<EventCaller.Refusal> refusal =
                    webhooks.post(
                            receiver,
                            SignedCall.ofDirectory(batch, receiver, node.clock().instant()));
            if (refusal.isEmpty()) {
                pause = EventLimits.FIRST_PAUSE;
                events.table(receiver, Position.class)
                        .put(
                                POSITION,
                                new Position(batch.getLast().number(), batch.getLast().id()));
            } else {
                receivers.note(receiver, refusal.get().reason());
                pause =
                        Collections.min(
                                List.of(
                                        EventLimits.LONGEST_PAUSE,
                                        Collections.max(
                                                List.of(pause, refusal.get().retryAfter()))));
                node.pause().forAbout(pause);
                pause = pause.multipliedBy(2);
            }
        }
    }
}
