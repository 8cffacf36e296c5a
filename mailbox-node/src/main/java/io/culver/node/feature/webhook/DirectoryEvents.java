package io.culver.node.feature.webhook;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.culver.accounts.hosting.DirectoryWatcher;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.Skip;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.PastNames;
import io.culver.model.time.Clocks;
import io.culver.node.feature.webhook.DirectoryEvent.Change;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.EventEnvironment;
import io.culver.node.feature.webhook.feed.EventSections;
import io.culver.node.feature.webhook.feed.Feeds;
import io.culver.node.feature.webhook.feed.LostEvents;
import io.culver.node.frame.api.Journal;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the events of accounts and tasks to a {@link Journal} for each receiver that has chosen
 * them. Each is stored as an intent before its change, except those of access. Without such a
 * receiver, this reads and writes nothing. Thread-safe.
 */
public final class DirectoryEvents implements DirectoryWatcher {
    private static final Logger log = LoggerFactory.getLogger(DirectoryEvents.class);

    /** The last 100,000 events of a receiver are kept. */
    private static final int PAGES = 4_000;

    /** Events name people, who may have been erased since. */
    static final Duration KEPT = Duration.ofDays(30);

    /** After this time, the node that has stored an intent counts as dead. */
    static final Duration ABANDONED = Duration.ofMinutes(2);

    /** The events of one change of access: a script can have thousands of addresses. */
    static final int PER_CHANGE = 20;

    private static final Map<AccessTrail.Kind, Change> ADDITIONS =
            Map.of(
                    AccessTrail.Kind.FORWARD_ADDED,
                    Change.FORWARD_ADDED,
                    AccessTrail.Kind.APP_PASSWORD_ADDED,
                    Change.APP_PASSWORD_ADDED);

    private final EventEnvironment node;
    private final Feeds feeds;
    private final LostEvents lost;
    private final AccountDirectory directory;

    /** Writers of one node take turns, as they would only overtake each other. */
    private final LoadingCache<Integer, Object> turns =
            Caffeine.newBuilder().weakValues().build(_ -> new Object());

    private volatile Consumer<EventReceiver.Name> listener = _ -> {};
    private volatile LongFunction<Optional<Change>> taskEnds = _ -> Optional.empty();

    /**
     * A task that is about to end.
     *
     * @param domains whose receivers get the event, beside those of all domains
     */
    public record EndingTask(
            long number,
            String operation,
            Change end,
            Optional<LoginName> account,
            Optional<String> accountId,
            Set<DomainName> domains) {}

    DirectoryEvents(EventEnvironment node, Feeds feeds, AccountDirectory directory) {
        this.node = node;
        this.feeds = feeds;
        this.lost = new LostEvents(node.registry(), node.clock());
        this.directory = directory;
    }

    void onAppend(Consumer<EventReceiver.Name> other) {
        listener = other;
    }

    /** Sets what finds out how a task has ended. */
    public void askAboutTasks(LongFunction<Optional<Change>> ends) {
        taskEnds = ends;
    }

    Journal journal(EventReceiver receiver) {
        return new Journal(table(receiver, Journal.Page.class), PAGES);
    }

    <T extends Record> Table<T> table(EventReceiver receiver, Class<T> type) {
        return new Table<>(
                node.registry(),
                (type == Journal.Page.class ? EventSections.JOURNAL : EventSections.SENT)
                        .at(receiver.number() + " " + receiver.name()),
                type);
    }

    @Override
    public Consumer<Boolean> changing(
            Optional<DirectoryEntry> before, Optional<DirectoryEntry> after) {
        if (change(before, after).isEmpty()) {
            return _ -> {};
        }
        Set<DomainName> domains =
                Stream.concat(before.stream(), after.stream())
                        .flatMap(it -> node.names().domainOf(it.login()).stream())
                        .collect(Collectors.toSet());
        return intend(
                feeds.receivers(EventKind.ACCOUNT, domains),
                receiver -> {
                    Predicate<DirectoryEntry> isInside =
                            it ->
                                    receiver.name().domain().isEmpty()
                                            || receiver.name()
                                                    .domain()
                                                    .equals(node.names().domainOf(it.login()));
                    return event(before.filter(isInside), after.filter(isInside));
                });
    }

    private DirectoryEvent event(Optional<DirectoryEntry> before, Optional<DirectoryEntry> after) {
        Change change = change(before, after).orElseThrow();
        Optional<DirectoryEntry> entry = after.or(() -> before);
        return new DirectoryEvent(
                newId(),
                0,
                EventKind.ACCOUNT,
                change,
                now(),
                entry.map(DirectoryEntry::login),
                entry.map(it -> it.account().toString()),
                before.filter(_ -> change == Change.RENAMED).map(DirectoryEntry::login),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static Optional<Change> change(
            Optional<DirectoryEntry> before, Optional<DirectoryEntry> after) {
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.of(before.isEmpty() ? Change.ADDED : Change.DELETED);
        }
        if (!before.get().login().equals(after.get().login())) {
            return Optional.of(Change.RENAMED);
        }
        if (before.get().isDisabled() != after.get().isDisabled()) {
            return Optional.of(after.get().isDisabled() ? Change.DISABLED : Change.ENABLED);
        }
        return Optional.of(Change.ALIASES)
                .filter(_ -> !before.get().aliases().equals(after.get().aliases()));
    }

    /** As {@link #changing}, for the end of a task. */
    public Consumer<Boolean> ending(EndingTask task) {
        String id = newId();
        return intend(
                feeds.receivers(
                        EventKind.TASK,
                        task.account
                                .map(it -> node.names().domainOf(it).map(Set::of).orElse(Set.of()))
                                .orElse(task.domains)),
                _ ->
                        new DirectoryEvent(
                                id,
                                0,
                                EventKind.TASK,
                                task.end,
                                now(),
                                task.account,
                                task.accountId,
                                Optional.empty(),
                                Optional.of(task.number),
                                Optional.of(task.operation),
                                Optional.empty()));
    }

    /**
     * Reports the new forwards and app passwords among the lines of an audit trail. Does not fail,
     * as the change is made.
     */
    public void accessAdded(AccountId account, List<AccessEvent> lines) {
        List<AccessEvent> added =
                lines.stream()
                        .filter(it -> ADDITIONS.containsKey(it.kind()))
                        .limit(PER_CHANGE)
                        .toList();
        try {
            if (!added.isEmpty()
                    && !feeds.receivers(EventKind.ACCESS, node.names().domainsOf(account))
                            .isEmpty()) {
                Optional<LoginName> name = node.names().find(account).map(PastNames::current);
                added.forEach(it -> report(account, name, it));
            }
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .addKeyValue("reason", failure.getMessage())
                    .log("New forward or app password is missing from the events of webhooks");
        }
    }

    private void report(AccountId account, Optional<LoginName> name, AccessEvent line) {
        var event =
                new DirectoryEvent(
                        newId(),
                        0,
                        EventKind.ACCESS,
                        Objects.requireNonNull(ADDITIONS.get(line.kind())),
                        now(),
                        name,
                        Optional.of(account.toString()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        line.detail());
        Set<DomainName> domains =
                name.flatMap(node.names()::domainOf).map(Set::of).orElse(Set.of());
        intend(feeds.receivers(EventKind.ACCESS, domains), _ -> event).accept(true);
    }

    private String newId() {
        return new UUID(node.random().nextLong(), node.random().nextLong()).toString();
    }

    private Consumer<Boolean> intend(
            List<EventReceiver> receivers, Function<EventReceiver, DirectoryEvent> events) {
        Map<EventReceiver, RawJson> intents = new LinkedHashMap<>();
        for (EventReceiver it : receivers) {
            var entry = new RawJson(RecordJson.write(events.apply(it)));
            try {
                synchronized (turns.get(it.number())) {
                    journal(it).intend(entry);
                }
                intents.put(it, entry);
            } catch (
                    MailException failure) { // A customer's damaged row must not stop accounts from
                // changing.
                if (failure.error() != MailError.CORRUPTION) {
                    throw failure;
                }
            }
        }
        return isMade -> intents.forEach((receiver, entry) -> settle(receiver, entry, isMade));
    }

    private void settle(EventReceiver receiver, RawJson entry, boolean isMade) {
        try {
            long gap = node.heartbeat().get().map(it -> it.gap().age()).orElse(0L);
            long floor = Math.max(lost.floor(receiver), Skip.ofClock(gap));
            synchronized (turns.get(receiver.number())) {
                journal(receiver).settle(entry, isMade, floor);
            }
            listener.accept(receiver.name());
        } catch (MailException failure) {
            log.atDebug().setCause(failure).log("Event stays an intent; a later round appends it");
        }
    }

    /** Settles the intents of nodes that have died, by whether the store is as they say. */
    void settleAbandoned(EventReceiver receiver) {
        for (RawJson entry : journal(receiver).head().intents()) {
            DirectoryEvent it = DirectoryEvent.of(new Journal.Numbered(0, entry));
            if (Clocks.steady(node.clock()).isOlder(it.time(), ABANDONED)) {
                settle(receiver, entry, isTrue(it));
            }
        }
    }

    void expire(EventReceiver receiver) {
        journal(receiver)
                .expire(Clocks.steady(node.clock()).ago(KEPT), DirectoryEvent.Expired.class);
    }

    private boolean isTrue(DirectoryEvent event) {
        Optional<DirectoryEntry> entry =
                event.account()
                        .flatMap(directory::find)
                        .filter(it ->
                                event.account().equals(Optional.of(it.login()))
                                        && event.accountId()
                                                .equals(Optional.of(it.account().toString())));
        return switch (event.change()) {
            case ADDED, RENAMED, ALIASES -> entry.isPresent();
            case FORWARD_ADDED, APP_PASSWORD_ADDED -> true; // stored after their change
            case DELETED -> entry.isEmpty();
            case DISABLED, ENABLED ->
                    entry.filter(it -> it.isDisabled() == (event.change() == Change.DISABLED))
                            .isPresent();
            case DONE, FAILED, CANCELLED ->
                    taskEnds.apply(event.task().orElseThrow()).equals(Optional.of(event.change()));
        };
    }

    private Instant now() {
        return node.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
