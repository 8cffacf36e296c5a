package io.culver.mailbox.search;

import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.OrderingLimits;
import io.culver.mailbox.order.Candidate;
import io.culver.mailbox.order.MessageKeys;
import io.culver.mailbox.order.NeededKeys;
import io.culver.mailbox.order.Sorting;
import io.culver.mailbox.order.Threading;
import io.culver.mailbox.search.OrderingTurns.Turn;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Progress;
import io.culver.model.SearchCriteria;
import io.culver.model.SortOrder;
import io.culver.model.SortResult;
import io.culver.model.ThreadAlgorithm;
import io.culver.model.ThreadMember;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** SORT and THREAD: orders the messages that SEARCH finds. RFC 5256 §3 */
public final class OrderMessages {
    private final SearchMessages search;
    private final SortKeys keys;
    private final OrderingTurns turns;

    public OrderMessages(SearchMessages search, SortKeys keys) {
        this.search = search;
        this.keys = keys;
        turns = new OrderingTurns(keys.heap(), OrderingLimits.WAIT);
    }

    OrderingTurns turns() {
        return turns;
    }

    /**
     * The result of SORT.
     *
     * @param at the account's last change that the search included
     */
    public record Sorted(SortResult result, ModSeq at) {}

    /**
     * The result of THREAD: threads in prefix order.
     *
     * @param at the account's last change that the search included
     */
    public record Threads(List<ThreadMember> members, ModSeq at) {}

    /**
     * Sorts the matching messages. Fails as {@link SearchMessages#search}, and with {@code LIMIT}
     * for too many messages.
     *
     * @param progress of extracting the keys of messages that were not sorted before
     */
    public Sorted sort(
            AccountUse use,
            MailboxId mailbox,
            SearchCriteria criteria,
            SortOrder order,
            Progress progress) {
        SearchMessages.Found found = search.search(use, mailbox, criteria);
        try (Turn turn = turns.begin(use.account(), found.result().uids().size())) {
            return new Sorted(
                    new SortResult(
                            sortedUids(use.account(), found, order, turn, progress),
                            found.result().highest(),
                            found.result().relevancy()),
                    found.at());
        }
    }

    private List<Uid> sortedUids(
            AccountId account,
            SearchMessages.Found found,
            SortOrder order,
            Turn turn,
            Progress progress) {
        UidSet uids = found.result().uids();
        if (DateOrder.canSort(order, uids.size()) && !keys.cachesDatesOf(uids.size())) {
            turn.compute(uids.size());
            return DateOrder.sort(
                    found.mailbox().messages().select(uids),
                    order.criteria().getFirst().isReverse(),
                    it -> keys.uncached(account, it, NeededKeys.DATE),
                    progress);
        }
        List<Candidate> candidates =
                candidates(account, found, NeededKeys.of(order), turn, progress);
        return Sorting.sort(candidates, order, found.result().relevancy()).stream()
                .map(Candidate::uid)
                .toList();
    }

    /** Arranges the matching messages in threads. Fails as {@link #sort}. */
    public Threads thread(
            AccountUse use,
            MailboxId mailbox,
            SearchCriteria criteria,
            ThreadAlgorithm algorithm,
            Progress progress) {
        SearchMessages.Found found = search.search(use, mailbox, criteria);
        try (Turn turn = turns.begin(use.account(), found.result().uids().size())) {
            List<Candidate> candidates =
                    candidates(use.account(), found, NeededKeys.ALL, turn, progress);
            long references =
                    candidates.stream().mapToLong(it -> it.keys().references().length).sum();
            if (references > OrderingLimits.THREADED_REFERENCES) {
                throw MailboxLimit.THREADED_REFERENCES.refusal();
            }
            return new Threads(Threading.thread(candidates, algorithm), found.at());
        }
    }

    /** By ascending UID. Reads their keys, and then takes the turn to compute. */
    private List<Candidate> candidates(
            AccountId account,
            SearchMessages.Found found,
            NeededKeys needed,
            Turn turn,
            Progress progress) {
        if (found.result().uids().isEmpty()) {
            return List.of();
        }
        List<SelectedRows> messages = found.mailbox().messages().select(found.result().uids());
        Function<Uid, MessageKeys> keysOf =
                needed == NeededKeys.NONE
                        ? _ -> MessageKeys.NONE
                        : keys.of(
                                        account,
                                        found.mailbox(),
                                        messages,
                                        needed,
                                        turn::reserve,
                                        progress)
                                .ascending();
        turn.compute(found.result().uids().size());
        List<Candidate> candidates = new ArrayList<>(Math.toIntExact(found.result().uids().size()));
        for (SelectedRows selected : messages) {
            Segment segment = selected.segment();
            selected.rows().stream()
                    .forEach(row ->
                            candidates.add(
                                    new Candidate(
                                            segment.uid(row),
                                            segment.arrival(row),
                                            segment.size(row).octets(),
                                            segment.modSeq(row),
                                            keysOf.apply(segment.uid(row)))));
        }
        return Collections.unmodifiableList(candidates);
    }
}
