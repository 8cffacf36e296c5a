package io.culver.node.feature.standby.follower;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.peer.StandbyWork;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.store.Completeness;
import io.culver.node.feature.standby.store.HoldRows;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a batch on this node: reads what is here, asks the primary once, and writes. For one use.
 */
final class BatchTurns {
    private static final Logger log = LoggerFactory.getLogger(BatchTurns.class);

    private final StandbyNode node;
    private final Assignment batch;
    private final RunningTurns running;
    private final Primary primary;
    private final LeftOutRows rows;

    BatchTurns(StandbyNode node, Assignment batch) {
        this.node = node;
        this.batch = batch;
        running = node.turns();
        primary = node.primary();
        rows = new LeftOutRows(node.here(), batch.room());
    }

    Assignment.Result take() {
        return running.withRoomFor(batch, this::takeUnclaimed);
    }

    private Assignment.Result takeUnclaimed() {
        LeftOutRows.requireStandby(node.here());
        Instant begun = node.monotonicNow();
        List<Assignment.Outcome> outcomes = new ArrayList<>();
        List<Assignment.Item> own = new ArrayList<>();
        for (Assignment.Item item : batch.items()) {
            if (item.isLeftOut() && running.isDetached(item.key())) {
                outcomes.add(
                        Assignment.Outcome.unconfirmed(item.key(), Assignment.Ending.LEFT_OUT));
            } else if (running.claim(item.key())) {
                own.add(item);
            } else {
                outcomes.add(Assignment.Outcome.unconfirmed(item.key(), Assignment.Ending.BEHIND));
            }
        }
        try {
            outcomes.addAll(takeAccounts(own.stream().filter(it -> it.key().isAccount()).toList()));
            outcomes.addAll(
                    each(
                            own.stream().filter(it -> !it.key().isAccount()).toList(),
                            this::takeRecord));
        } finally {
            own.forEach(it -> running.release(it.key()));
        }
        if (node.monotonicNow().isAfter(begun.plus(SiteLimits.TURN))) {
            compareIfOvertaken(own);
        }
        node.core().node().meters().counter("culver_site_turns_total").increment(own.size());
        return new Assignment.Result(outcomes);
    }

    private <T, R> List<R> each(List<T> values, Function<T, R> step) {
        return Parallel.map(
                SiteLimits.AT_ONCE,
                values,
                value -> {
                    node.pause(Duration.ZERO);
                    return running.inSlot(() -> step.apply(value));
                });
    }

    private List<Assignment.Outcome> takeAccounts(List<Assignment.Item> items) {
        List<AccountTurn> turns =
                each(
                        items,
                        it ->
                                new AccountTurn(
                                        node,
                                        primary,
                                        rows.of(it),
                                        it.withRecord(),
                                        batch.begun()));
        Map<AccountId, Primary.Fetched> fetched =
                fetch(
                        each(turns, AccountTurn::prepare).stream()
                                .flatMap(Optional::stream)
                                .toList());
        Instant late = node.monotonicNow().plus(SiteLimits.TURN);
        return each(
                turns,
                it -> takeAccount(it, Optional.ofNullable(fetched.get(it.key().id())), late));
    }

    /** One answer that cannot be used must not stop the other accounts. */
    private Map<AccountId, Primary.Fetched> fetch(List<Primary.Wanted> wanted) {
        try {
            return wanted.isEmpty() ? Map.of() : primary.accounts(wanted);
        } catch (RuntimeException failure) {
            String reason = LeftOutRows.reason(failure);
            log.atDebug()
                    .addKeyValue("reason", reason)
                    .log("Batch not fetched; each account is requested by itself");
            return Map.of();
        }
    }

    private Assignment.Outcome takeAccount(
            AccountTurn turn, Optional<Primary.Fetched> fetched, Instant late) {
        if (!batch.holdsOthersUp() || Parallel.isInTurn()) {
            return turn.take(fetched);
        }
        // Otherwise a store that needs longer than a turn for anything would leave it out for good.
        if (turn.isCatchingUp() && fetched.filter(BatchTurns::needsNoOtherCall).isPresent()) {
            return turn.take(fetched);
        }
        if (turn.wasLeftOut() && node.monotonicNow().isAfter(late)) {
            return Assignment.Outcome.unconfirmed(turn.key(), Assignment.Ending.LEFT_OUT);
        }
        return running.takeBriefly(turn, fetched);
    }

    static boolean needsNoOtherCall(Primary.Fetched fetched) {
        Primary.Account there = fetched.account();
        if (there.relation() != ShippedLog.Relation.CONTINUES) {
            return false;
        }
        List<Entry> entries;
        try {
            entries = there.entries().stream().map(it -> EntryCodec.decode(it).entry()).toList();
        } catch (RuntimeException _) {
            return false; // its turn reports that
        }
        boolean reachesHead =
                entries.isEmpty()
                        || there.head()
                                .map(EntryId::hash)
                                .equals(Optional.of(EntryHash.of(there.entries().getLast())));
        Set<EmailId> brought =
                fetched.contents().stream()
                        .map(AccountPart.Content::email)
                        .collect(Collectors.toSet());
        return reachesHead
                && entries.stream()
                        .flatMap(it -> it.change().contents().stream())
                        .allMatch(it -> brought.contains(it.email()));
    }

    private Assignment.Outcome takeRecord(Assignment.Item item) {
        LeftOutRows.Row row = rows.of(item);
        Optional<LeftOut> next = Optional.empty();
        try {
            StandbyWork.FOLLOWING.run(() -> new RecordCopy(node).fetch(primary, row.key()));
        } catch (RuntimeException failure) {
            if (HoldRows.isSecret(row.key())) {
                return postpone(row.key(), LeftOutRows.reason(failure));
            }
            next =
                    Optional.of(
                            LeftOut.of(
                                    row.key(),
                                    Optional.empty(),
                                    LeftOut.Cause.FAILED,
                                    LeftOutRows.reason(failure),
                                    row.complete()));
        }
        return row.end(next, Optional.of(ModSeq.ZERO));
    }

    /**
     * A legal hold is never left out: that would name it, and let the time advance by which the
     * standby sweeps.
     */
    private static Assignment.Outcome postpone(RecordKey key, String reason) {
        log.atWarn()
                .addKeyValue("name", key.toString())
                .addKeyValue("reason", reason)
                .log("Record of a legal hold not fetched; the time of completeness waits for it");
        return Assignment.Outcome.unconfirmed(key, Assignment.Ending.BEHIND);
    }

    /**
     * While this node hung, others may have fetched the same, and this one may have written last.
     */
    private void compareIfOvertaken(List<Assignment.Item> items) {
        List<Completeness.Part> now = node.rows().completeness().parts();
        if (items.stream().anyMatch(it -> !now.get(it.key().part()).time().equals(it.complete()))) {
            List<RecordKey> keys = items.stream().map(Assignment.Item::key).toList();
            var _ = primary.compare(node.records().summaries(keys));
        }
    }
}
