package io.culver.node.site.standby;

import io.culver.mailbox.peer.StandbyWork;
import io.culver.model.MailException;
import io.culver.node.site.link.LinkFailure;
import io.culver.node.site.link.Primary;
import io.culver.node.site.link.RecordKey;
import io.culver.node.site.link.SiteLimits;
import io.culver.node.site.link.SiteRole;
import io.culver.node.site.link.Together;
import io.culver.node.site.store.Completeness;
import io.culver.node.site.store.LeftOut;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches what has changed in some parts, and advances their time of completeness. For one use. */
public final class StandbyPass {
    private static final Logger log = LoggerFactory.getLogger(StandbyPass.class);

    private final StandbyNode node;
    private final Set<Integer> parts;
    private final Instant begun;
    private final Completeness before;
    private final String id;

    public StandbyPass(StandbyNode node, Set<Integer> parts) {
        this.node = node;
        this.parts = parts;
        begun = node.now().truncatedTo(ChronoUnit.MILLIS);
        before = node.rows().completeness();
        id = Long.toHexString(node.newId().getLeastSignificantBits());
    }

    /**
     * Stores why it has failed, if it can.
     *
     * @param listed gets the number of changes before they are fetched
     */
    public void run(IntConsumer listed) {
        try {
            fetch(listed);
        } catch (LinkFailure | MailException failure) {
            Optional<String> trouble = Optional.ofNullable(failure.getMessage());
            var _ =
                    node.rows()
                            .advance(it ->
                                    new Completeness(
                                            it.epoch(), it.parts(), it.cursors(), trouble));
            throw failure;
        }
    }

    private void fetch(IntConsumer listed) {
        Primary primary = node.primary();
        Primary.Changes changes = primary.changes(parts);
        node.requireFollowable(changes.state());
        listed.accept(changes.pending().size());
        if (parts.stream()
                .anyMatch(it ->
                        !accepted(it).isEmpty()
                                && !accepted(it).contains(changes.passes().get(it)))) {
            if (node.rows().advance(it -> isAlone(it) ? it.doubted() : it).epoch()
                    != before.epoch()) {
                log.atWarn().log("A site's store has gone back; the standby compares everything");
            }
            return;
        }
        var leftOut = new LeftOutRows(node.here(), before, parts);
        Map<RecordKey, List<Primary.Pending>> work = new LinkedHashMap<>();
        leftOut.retried(node.core().node().random()).forEach(it -> work.put(it, new ArrayList<>()));
        changes.pending().stream()
                .filter(it -> parts.contains(it.key().part()))
                .forEach(it -> work.computeIfAbsent(it.key(), _ -> new ArrayList<>()).add(it));
        List<Primary.Pending> stored =
                Together.map(
                                List.copyOf(work.entrySet()),
                                it ->
                                        StandbyWork.FOLLOWING.get(() ->
                                                take(
                                                        primary,
                                                        leftOut.of(it.getKey()),
                                                        it.getValue())))
                        .stream()
                        .flatMap(List::stream)
                        .toList();
        leftOut.requireStandby();
        Completeness after =
                node.rows().advance(it -> isAlone(it) ? advanced(it, changes, leftOut) : it);
        if (after.parts().get(parts.iterator().next()).passes().contains(id)) {
            confirm(primary, changes, after, stored);
        } else { // another node has had these parts, too, and this one may have written last
            work.keySet().stream()
                    .gather(Gatherers.windowFixed(SiteLimits.PER_CALL))
                    .forEach(some -> primary.compare(Together.map(some, node.records()::summary)));
        }
    }

    private List<String> accepted(int part) {
        return before.parts().get(part).passes();
    }

    private boolean isAlone(Completeness now) {
        return now.epoch() == before.epoch()
                && parts.stream().allMatch(it -> now.parts().get(it).passes().equals(accepted(it)));
    }

    /** Returns what can be confirmed. What is left out is retried without a position. */
    private List<Primary.Pending> take(
            Primary primary, LeftOutRows.Row row, List<Primary.Pending> pending) {
        node.pause(Duration.ZERO);
        if (row.key().isAccount()) {
            return new AccountTurn(node, primary, row)
                    .take(!pending.stream().allMatch(Primary.Pending::isOfLog)).stream()
                            .flatMap(head -> pending.stream().map(it -> it.reaching(head)))
                            .toList();
        }
        Optional<LeftOut> outcome = Optional.empty();
        try {
            new RecordCopy(node).fetch(primary, row.key());
        } catch (RuntimeException failure) {
            outcome =
                    Optional.of(
                            LeftOut.of(
                                    row.key(),
                                    Optional.empty(),
                                    LeftOut.Cause.FAILED,
                                    LeftOutRows.reason(failure),
                                    row.complete()));
        }
        row.store(outcome);
        return pending;
    }

    private Completeness advanced(Completeness now, Primary.Changes changes, LeftOutRows leftOut) {
        boolean isComplete = before.isCompared() && changes.isWhole();
        Optional<String> demotion =
                changes.state()
                        .demotion()
                        .filter(_ -> isComplete && changes.state().role() != SiteRole.DEMOTING);
        List<Completeness.Part> all = new ArrayList<>(now.parts());
        for (int part : parts) {
            all.set(
                    part,
                    new Completeness.Part(
                            isComplete ? Optional.of(begun) : all.get(part).time(),
                            nextAccepted(accepted(part), changes.passes().get(part)),
                            demotion,
                            leftOut.count(part)));
        }
        return new Completeness(now.epoch(), all, now.cursors(), Optional.empty());
    }

    /**
     * The primary's value first. While that stays, any confirmation that expects it may still
     * arrive.
     */
    private List<String> nextAccepted(List<String> earlier, String seen) {
        List<String> next = new ArrayList<>(earlier.indexOf(seen) == 0 ? earlier : List.of(seen));
        if (next.size() > SiteLimits.UNCONFIRMED) {
            next.remove(1);
        }
        next.add(id);
        return next;
    }

    private void confirm(
            Primary primary,
            Primary.Changes changes,
            Completeness after,
            List<Primary.Pending> stored) {
        Map<Integer, String> seen =
                parts.stream().collect(Collectors.toMap(it -> it, changes.passes()::get));
        int from = 0;
        do {
            int to = Math.min(stored.size(), from + SiteLimits.PER_CALL);
            primary.confirm(
                    new Primary.Confirmation(
                            seen,
                            id,
                            stored.subList(from, to),
                            after.time().map(it -> Duration.between(it, node.now())),
                            after.leftOut()));
            from = to;
        } while (from < stored.size());
    }
}
