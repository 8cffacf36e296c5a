package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.OpenLogin;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import io.culver.proto.SessionCodec;
import io.culver.proto.VersionCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.Grant;
import io.culver.proto.mailbox.v1.RenewRequest;
import io.culver.proto.mailbox.v1.RenewResponse;
import io.culver.proto.mailbox.v1.SessionPage;
import io.culver.proto.mailbox.v1.SessionQuery;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.Parallel;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open logins of this front end. Renews their grants, and ends logins when the mailbox service
 * requests it. Thread-safe.
 */
final class GrantedLogins {

    private static final Logger log = LoggerFactory.getLogger(GrantedLogins.class);

    private final Nodes nodes;
    private final ScheduledExecutorService timer;
    private final Duration interval;
    private final Consumer<GrantedLogin> onRenewal;
    private final MeterRegistry meters;

    /** By ascending numbers, so that they can be listed page by page. */
    private final ConcurrentNavigableMap<Long, GrantedLogin> open = new ConcurrentSkipListMap<>();

    private final AtomicLong numbers = new AtomicLong();
    private final AtomicBoolean isRenewing = new AtomicBoolean();

    /** The latest requests to end logins, for logins that were in progress then. */
    private final Deque<End> latest = new ArrayDeque<>();

    private record End(SessionFilter filter, SessionEndReason reason, long time) {}

    /**
     * @param timer begins renewals
     * @param interval the time between checks whether grants must be renewed
     * @param onRenewal gets each login with a new grant
     */
    GrantedLogins(
            Nodes nodes,
            ScheduledExecutorService timer,
            Duration interval,
            Consumer<GrantedLogin> onRenewal,
            MeterRegistry meters) {
        this.nodes = nodes;
        this.timer = timer;
        this.interval = interval;
        this.onRenewal = onRenewal;
        this.meters = meters;
        nodes.ring().listen(this::followNodesSoon);
    }

    private void followNodesSoon() {
        Parallel.later(
                timer, Duration.ZERO, () -> open.values().forEach(it -> it.routedTo(nodeOf(it))));
    }

    private String nodeOf(GrantedLogin login) {
        return nodes.ring().nodeOfKey(login.key()).orElse("");
    }

    /**
     * Renews the grant of a login until the login is closed.
     *
     * @param session the name of its connection
     * @param onEnd called once if the service ends the login
     */
    OpenLogin begin(GrantedLogin login, String session, Consumer<SessionEndReason> onEnd) {
        login.begin(session, onEnd);
        login.reminded(nodeOf(login));
        long number = numbers.incrementAndGet();
        open.put(number, login);
        endIfRequested(login);
        if (isRenewing.compareAndSet(false, true)) {
            renewLater();
        }
        return new OpenLogin() {
            @Override
            public void identify(String program) {
                login.identify(program);
            }

            @Override
            public void close() {
                open.remove(number);
            }
        };
    }

    private void endIfRequested(GrantedLogin login) {
        List<End> requested;
        synchronized (latest) {
            requested =
                    latest.stream()
                            .filter(it -> login.beganBefore(it.time) && login.matches(it.filter))
                            .toList();
        }
        requested.forEach(it -> end(login, it.reason));
    }

    /** Ends the logins that match, including those in progress. */
    void end(SessionFilter filter, SessionEndReason reason) {
        synchronized (latest) {
            latest.addLast(new End(filter, reason, System.nanoTime()));
            if (latest.size() > FrontendLimits.REMEMBERED_ENDS) {
                latest.removeFirst();
            }
        }
        open.values().stream().filter(it -> it.matches(filter)).forEach(it -> end(it, reason));
    }

    private void end(GrantedLogin login, SessionEndReason reason) {
        meters.counter("imap_ended_sessions_total", "reason", reason.name()).increment();
        login.end(reason);
    }

    /** The logins that match and were not ended, from the query's cursor on. */
    SessionPage page(SessionQuery query) {
        SessionFilter filter = SessionCodec.decode(query.getFilter());
        var page = SessionPage.newBuilder().setQuery(query.getId());
        if (filter instanceof SessionFilter.Range range) {
            open.values().stream()
                    .filter(it -> it.lasts() && it.matches(range))
                    .map(GrantedLogin::describe)
                    .sorted(Comparator.comparing(OpenSession::name))
                    .limit(range.limit())
                    .forEach(it -> page.addSessions(SessionCodec.encode(it)));
            return last(page);
        }
        for (Map.Entry<Long, GrantedLogin> it : open.tailMap(query.getAfter(), false).entrySet()) {
            if (it.getValue().lasts() && it.getValue().matches(filter)) {
                page.addSessions(SessionCodec.encode(it.getValue().describe()));
                if (page.getSessionsCount() == FrontendLimits.LISTED_SESSIONS) {
                    return page.setNext(it.getKey()).build();
                }
            }
        }
        return last(page);
    }

    private SessionPage last(SessionPage.Builder page) {
        return page.setTotal(open.size()).setVersion(VersionCodec.OWN).build();
    }

    private void renewLater() {
        Parallel.later(timer, interval, this::renewDue);
    }

    /** Logins of one node, for one call. */
    private record Batch(String node, List<GrantedLogin> logins) {}

    /**
     * Renews each grant at the node that gets its user's logins. That node thereby remembers the
     * password, and reads once for the user's sessions at all front ends.
     */
    private void renewDue() {
        List<Batch> batches = new ArrayList<>();
        open.values().stream()
                .filter(GrantedLogin::isDue)
                .collect(Collectors.groupingBy(this::nodeOf))
                .forEach((node, due) ->
                        due.stream()
                                .gather(Gatherers.windowFixed(FrontendLimits.RENEWED_GRANTS))
                                .forEach(logins -> batches.add(new Batch(node, logins))));
        renewNext(batches.iterator());
    }

    /** If a node fails, any other one is tried; if that fails too, the next check continues. */
    private void renewNext(Iterator<Batch> batches) {
        if (!batches.hasNext()) {
            renewLater();
            return;
        }
        Batch batch = batches.next();
        Runnable next = () -> renewNext(batches);
        Runnable elsewhere = () -> renew(batch.logins, nodes.any(), next, this::renewLater);
        Runnable reminded =
                () -> {
                    batch.logins.forEach(
                            it -> it.reminded(batch.node.equals(nodeOf(it)) ? batch.node : ""));
                    next.run();
                };
        renew(batch.logins, nodes.ofKey(batch.logins.getFirst().key()), reminded, elsewhere);
    }

    private void renew(
            List<GrantedLogin> logins, Channel node, Runnable onSuccess, Runnable onFailure) {
        var request = RenewRequest.newBuilder();
        logins.forEach(login -> request.addTokens(login.token()).addReminders(login.reminder()));
        DirectoryGrpc.newStub(node)
                .withDeadlineAfter(CallLimits.CALL)
                .renew(
                        request.build(),
                        new StreamObserver<>() {
                            @Override
                            public void onNext(RenewResponse response) {
                                take(logins, response.getGrantsList());
                            }

                            @Override
                            public void onError(Throwable failure) {
                                log.atDebug()
                                        .setCause(failure)
                                        .log("Grants not renewed; another call retries");
                                onFailure.run();
                            }

                            @Override
                            public void onCompleted() {
                                onSuccess.run();
                            }
                        });
    }

    private void take(List<GrantedLogin> logins, List<Grant> grants) {
        for (int i = 0; i < logins.size(); i++) {
            GrantedLogin login = logins.get(i);
            if (grants.get(i).getToken().isEmpty()) {
                end(login, SessionEndReason.EXPIRED);
            } else {
                login.renew(grants.get(i));
                onRenewal.accept(login);
            }
        }
    }
}
