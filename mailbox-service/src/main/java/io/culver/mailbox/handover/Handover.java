package io.culver.mailbox.handover;

import io.culver.mailbox.handover.OtherNodes.Offer;
import io.culver.proto.routing.Routes;
import io.culver.proto.routing.Weight;
import io.culver.runtime.Waits;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises this node's weight when it joins, and lowers it when it stops. Before each step, the
 * accounts in use that it moves are loaded at their next node.
 */
public final class Handover {
    private static final Logger log = LoggerFactory.getLogger(Handover.class);

    private static final int FULL = Weight.FULL.percent();

    /** Callers need up to this long to find a node that another caller has found. */
    private static final Duration DISCOVERY = Duration.ofSeconds(10);

    private static final Duration FIRST_ANSWER = Duration.ofSeconds(5);
    private static final Duration SHORTEST_STEP = Duration.ofMillis(100);

    /** A stopping node gives away this many accounts at a time, if its time allows. */
    private static final int ACCOUNTS_PER_STEP = 10;

    private final OwnWeight weight;
    private final AccountsInUse accounts;
    private final OtherNodes nodes;

    public Handover(OwnWeight weight, AccountsInUse accounts, OtherNodes nodes) {
        this.weight = weight;
        this.accounts = accounts;
        this.nodes = nodes;
    }

    /**
     * Returns once the node has the full weight or is leaving. That takes at most the given time,
     * or twice as long if accounts load slowly.
     */
    public void join(Duration time) {
        try {
            weight.awaitFollower(time);
            rise(timeToJoin(time));
        } catch (InterruptedException | RejectedExecutionException _) {
            // The node is stopping.
        } finally {
            weight.set(Weight.FULL);
        }
    }

    /**
     * A second for each account in use, and no longer than the oldest node has been running: after
     * an outage, the first node must not carry all accounts for long.
     */
    private Duration timeToJoin(Duration most) {
        Set<String> others = others().keySet();
        if (most.isZero() || others.isEmpty()) {
            return Duration.ZERO;
        }
        List<Offer> offers = nodes.offers(others, "", 0, 0, after(FIRST_ANSWER));
        if (offers.size() < others.size()) {
            return most;
        }
        return Collections.min(
                List.of(
                        most,
                        Duration.ofSeconds(offers.stream().mapToLong(Offer::accounts).sum()),
                        Collections.max(offers.stream().map(Offer::age).toList())));
    }

    private void rise(Duration time) throws InterruptedException {
        if (time.isZero()) {
            return;
        }
        log.atInfo().addKeyValue("time", time).log("Taking over accounts from other nodes");
        long begin = System.nanoTime();
        Duration wait = Collections.min(List.of(DISCOVERY, time.dividedBy(6)));
        int steps = Math.clamp(time.dividedBy(SHORTEST_STEP), 1, FULL);
        Duration step = time.minus(wait).dividedBy(steps);
        Waits.pause(wait);
        for (int i = 1; i <= steps && hasReasonToRiseSlowly(); i++) {
            long earliest = after(step);
            int next = FULL * i / steps;
            fetch(next, begin + 2 * wait.plus(step.multipliedBy(i)).toNanos());
            Waits.pauseUntil(earliest);
            weight.set(new Weight(next, false));
        }
    }

    /** Nodes that all join would only pass accounts back and forth. */
    private boolean hasReasonToRiseSlowly() {
        return weight.current().isJoining()
                && !others().values().stream().allMatch(Weight::isJoining);
    }

    private void fetch(int next, long end) throws InterruptedException {
        Optional<String> self = nodes.ownName();
        if (self.isPresent()) {
            int now = weight.current().percent();
            List<Offer> offers = nodes.offers(others().keySet(), self.get(), now, next, end);
            accounts.load(
                    offers.stream().flatMap(it -> it.moving().stream()).distinct().toList(), end);
        }
    }

    /**
     * Goes on serving until another node can take over: one that has joined, and that all callers
     * have had time to find. A drain of Kubernetes stops the next pod as soon as a replacement is
     * ready.
     */
    public void awaitSuccessor(Duration most) {
        if (most.isZero() || weight.beginLeaving().percent() == 0) {
            return;
        }
        log.atInfo().addKeyValue("most", most).log("Serving on until other nodes have joined");
        long end = after(most);
        long found = after(DISCOVERY);
        Set<String> known = Set.of();
        while (end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            Map<String, Weight> others = others();
            if (!known.containsAll(others.keySet())) {
                known = others.keySet();
                found = after(DISCOVERY);
            }
            if (System.nanoTime() - found >= 0
                    && hasSuccessor()
                    && others.values().stream().noneMatch(Weight::isJoining)) {
                return;
            }
            Waits.pause(SHORTEST_STEP);
        }
    }

    /**
     * Gives all accounts to other nodes within this time. Returns at once if no other node stays.
     */
    public void leave(Duration time) {
        long begin = System.nanoTime();
        int first = weight.beginLeaving().percent();
        int count = accounts.count();
        if (time.isZero() || first == 0 || count == 0 || !hasSuccessor()) {
            return;
        }
        log.atInfo().addKeyValue("accounts", count).log("Handing accounts over to other nodes");
        int steps = Math.min(Math.ceilDiv(count, ACCOUNTS_PER_STEP), first);
        Duration longest = time.dividedBy(steps);
        Duration shortest =
                Collections.min(List.of(SHORTEST_STEP.multipliedBy(2), longest.dividedBy(2)));
        for (int i = 1; i <= steps && hasSuccessor(); i++) {
            long earliest = after(shortest);
            var next = new Weight(first * (steps - i) / steps, true);
            send(next, begin + longest.multipliedBy(i).toNanos());
            weight.set(next);
            if (i < steps) {
                Waits.pauseUntil(earliest);
            }
        }
    }

    private boolean hasSuccessor() {
        return !others().values().stream().allMatch(Weight::isLeaving);
    }

    private void send(Weight next, long end) {
        accounts.prepareMove();
        Routes routes = nodes.routes();
        nodes.ownName()
                .map(it ->
                        accounts.moving(routes.with(it, weight.current()), routes.with(it, next)))
                .ifPresent(moving -> nodes.preload(moving, end));
    }

    /** Without those that are passed over: nobody must wait for them. */
    private Map<String, Weight> others() {
        Map<String, Weight> others = new HashMap<>(nodes.routes().weights());
        nodes.ownName().ifPresent(others::remove);
        others.values().removeIf(Weight::isPassedOver);
        return others;
    }

    private static long after(Duration time) {
        return System.nanoTime() + time.toNanos();
    }
}
