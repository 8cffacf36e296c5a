package io.culver.node.feature.standby.follower;

import io.culver.model.MailException;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.Completeness;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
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
    private final Fetchers fetchers;
    private final Instant begun;
    private final Completeness before;
    private final String id;

    /** A pass for which this node fetches everything. */
    public StandbyPass(StandbyNode node, Set<Integer> parts) {
        this(node, parts, batch -> new BatchTurns(node, batch).take());
    }

    public StandbyPass(StandbyNode node, Set<Integer> parts, Fetchers fetchers) {
        this.fetchers = fetchers;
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
            node.rows().advance(it -> it.withTrouble(trouble));
            throw failure;
        }
    }

    private void fetch(IntConsumer listed) {
        Primary primary = node.primary();
        Primary.Changes changes = primary.changes(parts);
        node.requireFollowable(changes.state());
        if (changes.state().isEncrypted()) {
            node.here().noteEncryptedPrimary();
        }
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
        var work =
                new PassWork(
                        before,
                        changes.pending().stream()
                                .filter(it -> parts.contains(it.key().part()))
                                .toList(),
                        parts.stream().flatMap(it -> node.rows().leftOutOf(it).stream()).toList(),
                        node.core().node().random());
        Parallel.map(SiteLimits.AT_ONCE, work.batches(fetchers, timeOf(changes)), fetchers::take)
                .forEach(work::add);
        LeftOutRows.requireStandby(node.here());
        Completeness after =
                node.rows().advance(it -> isAlone(it) ? advanced(it, changes, work) : it);
        if (after.parts().get(parts.iterator().next()).passes().contains(id)) {
            confirm(primary, changes, after, work.stored());
        } else { // another node has had these parts, too, and this one may have written last
            work.keys().stream()
                    .gather(Gatherers.windowFixed(SiteLimits.PER_CALL))
                    .forEach(some -> primary.compare(node.records().summaries(some)));
        }
        if (work.overflows()) {
            throw new LinkFailure(LeftOutRows.TOO_MANY);
        }
    }

    /** Both clocks were read before the listing. Either may be fast, so the earlier one counts. */
    private Instant timeOf(Primary.Changes changes) {
        Instant there = changes.state().time().truncatedTo(ChronoUnit.MILLIS);
        return there.isBefore(begun) ? there : begun;
    }

    private List<String> accepted(int part) {
        return before.parts().get(part).passes();
    }

    private boolean isAlone(Completeness now) {
        return now.epoch() == before.epoch()
                && parts.stream().allMatch(it -> now.parts().get(it).passes().equals(accepted(it)));
    }

    private Completeness advanced(Completeness now, Primary.Changes changes, PassWork work) {
        Optional<String> demotion =
                changes.state().demotion().filter(_ -> changes.state().role() != SiteRole.DEMOTING);
        int[] leftOut = work.leftOutByPart();
        List<Completeness.Part> all = new ArrayList<>(now.parts());
        for (int part : parts) {
            boolean isComplete = before.isCompared() && changes.isWhole() && !work.isBehind(part);
            all.set(
                    part,
                    new Completeness.Part(
                            isComplete ? Optional.of(timeOf(changes)) : all.get(part).time(),
                            nextAccepted(accepted(part), changes.passes().get(part)),
                            demotion.filter(_ -> isComplete),
                            leftOut[part]));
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
        Duration ahead = Duration.between(timeOf(changes), begun);

        int mark = node.store().marks().release().number();
        int from = 0;
        do {
            int to = Math.min(stored.size(), from + SiteLimits.PER_CALL);
            primary.confirm(
                    new Primary.Confirmation(
                            seen,
                            id,
                            stored.subList(from, to),
                            after.time().map(it -> Duration.between(it, node.now()).minus(ahead)),
                            after.leftOut(),
                            node.here().isEncrypted(),
                            mark));
            from = to;
        } while (from < stored.size());
    }
}
