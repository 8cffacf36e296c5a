package io.culver.node.feature.standby.follower;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.LogPositions;
import io.culver.model.AccountId;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.Unsent;
import io.culver.node.feature.standby.store.Completeness;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares all accounts and records of both sites, slice by slice, and has the primary list what
 * differs. It hurries until each slice was compared once, and then keeps the pace of sweeping.
 */
public record Comparison(StandbyNode node) {
    private static final Logger log = LoggerFactory.getLogger(Comparison.class);
    private static final Duration BETWEEN_STEPS =
            RetentionLimits.SWEEP_STEP.multipliedBy(SiteLimits.PARTS);

    /**
     * Compares the next slice of each of these parts that is due. Returns whether there was one.
     */
    public boolean step(Set<Integer> parts) {
        Completeness before = node.rows().completeness();
        Instant now = node.now();
        // Only a pass notices that a store has gone back, so one must come first.
        List<Integer> due =
                parts.stream()
                        .filter(it ->
                                !before.parts().get(it).passes().isEmpty()
                                        && isDue(before.cursors().get(it), now))
                        .toList();
        if (due.isEmpty()) {
            return false;
        }
        List<DirectorySlice> slices =
                due.stream()
                        .map(it ->
                                new DirectorySlice(
                                        before.cursors().get(it).steps()
                                                        % Completeness.STEPS
                                                        * SiteLimits.PARTS
                                                + it))
                        .toList();
        Primary primary = node.primary();
        node.records().keys(slices, keys -> compare(primary, keys, before.isCompared()));
        primary.keys(slices, keys -> compare(primary, keys, before.isCompared()));
        node.rows()
                .advance(it -> {
                    List<Completeness.Cursor> cursors = new ArrayList<>(it.cursors());
                    due.forEach(part ->
                            cursors.set(
                                    part,
                                    new Completeness.Cursor(
                                            before.cursors().get(part).steps() + 1, now)));
                    return it.epoch() == before.epoch()
                            ? new Completeness(it.epoch(), it.parts(), cursors, it.trouble())
                            : it;
                });
        return true;
    }

    private static boolean isDue(Completeness.Cursor cursor, Instant now) {
        return cursor.steps() < Completeness.STEPS
                || Duration.between(cursor.time(), now).abs().compareTo(BETWEEN_STEPS) >= 0;
    }

    private void compare(Primary primary, List<RecordKey> keys, boolean expectsNone) {
        node.pause(Duration.ZERO);
        for (Primary.Summary it : primary.compare(node.records().summaries(keys))) {
            if (expectsNone
                    && node.records().summary(it.key()).equals(it)
                    && node.rows().leftOut(it.key()).isEmpty()) {
                node.core().node().meters().counter("culver_site_differences_total").increment();
                log.atWarn()
                        .addKeyValue("name", it.key().toString())
                        .log(
                                "Sites differ, although no change was listed; the next pass fetches it");
            }
        }
    }

    /**
     * Moves the positions of receivers in these slices up to those of the primary, so that a
     * promotion repeats few events.
     */
    public void moveReceivers(Predicate<DirectorySlice> slices) {
        LogPositions positions = node.store().positions();
        Set<AccountId> waiting = new HashSet<>();
        node.records()
                .receivers()
                .get()
                .forEach(it -> waiting.addAll(positions.list(it, slices, SiteLimits.CHANGES)));
        for (DirectorySlice slice : DirectorySlice.ALL) {
            if (slices.test(slice)) {
                positions.shared().forEach(slice, slice, (account, _) -> waiting.add(account));
            }
            if (waiting.size() >= SiteLimits.PER_CALL) {
                move(waiting);
            }
        }
        move(waiting);
    }

    private void move(Set<AccountId> accounts) {
        Primary primary = node.primary();
        Parallel.forEach(
                SiteLimits.AT_ONCE,
                accounts,
                account -> {
                    node.pause(Duration.ZERO);
                    Unsent before = node.records().unsent(account);
                    Unsent next = primary.account(account, Optional.empty(), false).unsent();
                    var _ = new RecordCopy(node).writeUnsent(account, before, next);
                });
        accounts.clear();
    }
}
