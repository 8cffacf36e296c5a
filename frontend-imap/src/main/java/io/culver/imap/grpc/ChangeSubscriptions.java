package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.OpenLogin;
import io.culver.imap.store.Subscription;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.Doubling;
import io.culver.model.ModSeq;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import io.culver.proto.log.ChangeLine;
import io.culver.proto.mailbox.v1.SessionQuery;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.Parallel;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This front end's subscriptions to changes of accounts. Sessions of the same account share one
 * subscription, which goes over the {@link ChangeStream} to the account's node. When a stream
 * breaks or nodes or their weights change, subscriptions move and resume after the last change that
 * was received, so that none is missed.
 *
 * <p>A front end with logins has a stream to each node from its start, as any of them may end
 * logins.
 */
final class ChangeSubscriptions implements AutoCloseable, ChangeStream.Listener {

    private static final Logger log = LoggerFactory.getLogger(ChangeSubscriptions.class);

    private final Nodes nodes;
    private final ScheduledExecutorService timer;
    private final Map<AccountId, Watched> accounts = new HashMap<>();

    /** Subscriptions of sessions to the accounts of other users. */
    private final Map<GrantedLogin, Set<Listener>> guests = new HashMap<>();

    /** The open streams, by the name of the node. */
    private final Map<String, ChangeStream> streams = new HashMap<>();

    private final GrantedLogins logins;
    private final Counter breaks;
    private int breaksInARow;
    private boolean isForLogins;
    private boolean isClosed;

    /** Null unless a broken stream waits to be replaced. */
    private @Nullable Future<?> nextPlacing;

    /** An account with a subscription, and its last known change. */
    private static final class Watched {
        private final List<Listener> listeners = new CopyOnWriteArrayList<>();
        private ModSeq seen;

        /** Null while the account is not subscribed to at any node. */
        private @Nullable ChangeStream stream;

        private Watched(ModSeq since) {
            this.seen = since;
        }

        private void subscribe(ChangeStream node) {
            Listener latest = listeners.getLast();
            node.subscribe(latest.use, seen, latest.login.token());
        }
    }

    /** A session that is notified of changes. */
    private record Listener(GrantedLogin login, AccountUse use, Consumer<ModSeq> changes) {}

    ChangeSubscriptions(
            Nodes nodes,
            ScheduledExecutorService timer,
            GrantedLogins logins,
            MeterRegistry meters) {
        this.nodes = nodes;
        this.timer = timer;
        this.logins = logins;
        this.breaks = meters.counter("imap_watch_breaks_total");
        Gauge.builder("imap_watch_subscriptions", this, ChangeSubscriptions::size).register(meters);
        nodes.ring().listen(this::placeSoon);
        nodes.ring().listenToWeights(this::placeSoon);
    }

    /** Begins a login, as {@link GrantedLogins#begin}. */
    OpenLogin begin(GrantedLogin login, String session, Consumer<SessionEndReason> onEnd) {

        openForLogins();
        return logins.begin(login, session, onEnd);
    }

    /** Opens a stream to each node, also to those that become ready later. */
    synchronized void openForLogins() {
        if (!isForLogins) {
            isForLogins = true;
            nodes.ring().ready().forEach(this::stream);
        }
    }

    synchronized Subscription subscribe(
            GrantedLogin login, AccountUse use, ModSeq since, Consumer<ModSeq> changes) {
        AccountId account = use.account();
        var listener = new Listener(login, use, changes);
        if (use.actor() instanceof Actor.Guest) {
            guests.computeIfAbsent(login, _ -> new HashSet<>()).add(listener);
        }
        Watched watched = accounts.get(account);
        if (watched == null) {
            watched = new Watched(since);
            watched.listeners.add(listener);
            accounts.put(account, watched);
            place(account, watched);
        } else {
            if (watched.seen.isAfter(since)) {
                changes.accept(watched.seen);
            }
            watched.listeners.add(listener);
        }
        return () -> unsubscribe(account, listener);
    }

    /** Continues the subscription of a login with its new grant. */
    synchronized void renewed(GrantedLogin login) {
        renewed(login, AccountUse.own(login.identity().account()));
        guests.getOrDefault(login, Set.of()).forEach(it -> renewed(login, it.use));
    }

    private void renewed(GrantedLogin login, AccountUse use) {
        Watched watched = accounts.get(use.account());
        if (watched != null && watched.stream != null) {
            watched.stream.subscribe(use, watched.seen, login.token());
        }
    }

    private synchronized void unsubscribe(AccountId account, Listener listener) {
        guests.computeIfPresent(
                listener.login, (_, all) -> all.remove(listener) && all.isEmpty() ? null : all);
        Watched watched = accounts.get(account);
        if (watched != null && watched.listeners.remove(listener) && watched.listeners.isEmpty()) {
            accounts.remove(account);
            if (watched.stream != null) {
                watched.stream.unsubscribe(account);
            }
        }
    }

    private synchronized int size() {
        return accounts.size();
    }

    /** Subscribes at the account's current node, unless that is done already. */
    private void place(AccountId account, Watched watched) {
        Optional<String> node = nodes.ring().nodeOf(account);
        if (node.isEmpty() || isClosed) {
            return;
        }
        ChangeStream before = watched.stream;
        ChangeStream now = stream(node.get());
        if (before != now) {
            watched.stream = now;
            watched.subscribe(now);
            if (before != null) {
                before.unsubscribe(account); // last, so that no change is missed
            }
        }
    }

    private ChangeStream stream(String node) {
        ChangeStream stream = streams.get(node);
        if (stream == null) {
            stream = new ChangeStream(nodes.at(node), this);
            streams.put(node, stream);
        }
        return stream;
    }

    private synchronized void placeAll() {
        nextPlacing = null;
        if (isForLogins && !isClosed) {
            nodes.ring().ready().forEach(this::stream);
        }
        accounts.forEach(this::place);
        endUnused();
    }

    /** Ends unused streams, except those to ready nodes, which will be used again. */
    private void endUnused() {
        for (String node : List.copyOf(streams.keySet())) {
            ChangeStream stream = streams.get(node);
            if (stream != null
                    && !nodes.ring().ready().contains(node)
                    && accounts.values().stream().noneMatch(it -> it.stream == stream)) {
                streams.remove(node);
                stream.end();
            }
        }
    }

    private void placeSoon() {
        Parallel.later(timer, Duration.ZERO, this::placeAll);
    }

    @Override
    public synchronized void changed(AccountId account, ModSeq upTo) {
        breaksInARow = 0;
        Watched watched = accounts.get(account);
        boolean isNew = watched != null && upTo.isAfter(watched.seen);
        ChangeLine.of(account, upTo).addKeyValue("new", isNew).log("Change received from a node");
        if (watched != null && isNew) {
            watched.seen = upTo;
            watched.listeners.forEach(listener -> listener.changes.accept(upTo));
        }
    }

    @Override
    public void end(SessionFilter filter, SessionEndReason reason) {
        logins.end(filter, reason);
    }

    @Override
    public synchronized void list(ChangeStream stream, SessionQuery query) {
        stream.send(logins.page(query));
    }

    @Override
    public synchronized void ended(ChangeStream stream, boolean isLeaving) {
        boolean wasOpen = streams.values().remove(stream);
        if (isClosed || !wasOpen) {
            return;
        }
        for (Watched watched : accounts.values()) {
            if (watched.stream == stream) {
                watched.stream = null;
            }
        }
        if (isLeaving) {
            placeSoon();
        } else if (nextPlacing == null) {
            log.atWarn().log("Stream of account changes broke; it is opened again after a pause");
            breaks.increment();
            var pauses =
                    new Doubling(FrontendLimits.WATCH_PAUSE_MIN, FrontendLimits.WATCH_PAUSE_MAX);
            Duration pause = pauses.after(++breaksInARow);
            nextPlacing = timer.schedule(this::placeAll, pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        accounts.clear();
        if (nextPlacing != null) {
            nextPlacing.cancel(false);
        }
        new ArrayList<>(streams.values()).forEach(ChangeStream::end);
        streams.clear();
    }
}
