package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.mailbox.store.LogPosition;
import io.culver.model.ModSeq;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.feed.AccountEvent.Detail;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Collects one page of events from a log. The part of a position is the index of the next event.
 * Indexes are the same whichever kinds are wanted.
 */
final class PageCollector implements PastVisitor {
    private final LogPosition from;
    private final Set<EventKind> kinds;
    private final QuotaLevels levels;
    private final List<AccountEvent> events = new ArrayList<>();
    private int room;
    private boolean hasVisited;

    /** Present once the page is full. */
    private Optional<LogPosition> next = Optional.empty();

    PageCollector(LogPosition from, Set<EventKind> kinds, int limit, QuotaLevels levels) {
        this.from = from;
        this.kinds = kinds;
        this.levels = levels;
        room = limit;
    }

    @Override
    public boolean visit(AccountState before, ModSeq seq, Entry entry) {
        boolean isNext = before.seq().equals(from.known());
        if (!hasVisited && !isNext) {
            // A position among skipped numbers is of a life that was given up.
            ModSeq last = from.known().isAfter(before.seq()) ? seq : before.seq();
            events.add(AccountEvent.lost(last.value(), entry.time(), false));
        }
        hasVisited = true;
        long known = isNext ? from.part() : 0;
        long first = 0;
        for (MessageEvents run :
                MessageEvents.allOf(before, entry.change(), entry.actor(), entry.origin())) {
            if (!take(run, first, known, seq, entry.time())) {
                return false;
            }
            first += run.count();
        }
        if (!kinds.contains(EventKind.QUOTA)) {
            return true;
        }
        var reached = levels.reachedBy(before, entry.change(), () -> before.apply(entry, seq));
        MessageEvents.Maker maker =
                (offset, limit) ->
                        reached.stream()
                                .skip(offset)
                                .limit(limit)
                                .map(Optional::<Detail>of)
                                .toList();
        return take(
                new MessageEvents(EventKind.QUOTA, reached.size(), maker),
                first,
                known,
                seq,
                entry.time());
    }

    /**
     * Returns false if the page has no room for all of the run.
     *
     * @param first the index of the run's first event
     * @param known the index of the entry's first event that belongs on this page
     */
    private boolean take(MessageEvents run, long first, long known, ModSeq seq, Instant time) {
        long index = Math.max(first, known);
        long end = first + run.count();
        if (!kinds.contains(run.kind()) || index >= end) {
            return true;
        }
        for (Optional<Detail> detail : run.maker().make(index - first, room)) {
            if (detail.isPresent()) {
                events.add(new AccountEvent(run.kind(), seq.value(), index, time, detail.get()));
            }
            index++;
            room--;
        }
        if (index < end && room == 0) {
            next = Optional.of(new LogPosition(new ModSeq(seq.value() - 1), index));
        }
        return next.isEmpty();
    }

    /** The page, once the log was read up to this entry. */
    EventPage page(Bookmark end, Instant now) {
        if (!hasVisited && end.seq().isAfter(from.known())) {
            events.add(AccountEvent.lost(end.seq().value(), now, false));
        }
        return new EventPage(
                events,
                next.orElse(LogPosition.after(end.seq())),
                next.isEmpty(),
                Optional.of(end));
    }

    List<AccountEvent> events() {
        return events;
    }
}
