package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.OpId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;

/**
 * The answers to the most recent requests by operation id: a retried request gets the same answer
 * and changes nothing. Immutable.
 *
 * <p>Answers older than {@link MailboxLimits#REMEMBERED_FOR} are dropped, except for the newest of
 * them. If there are too many answers, the oldest are dropped whatever their age. So if all answers
 * are younger than this limit, others that were also younger may have been dropped.
 */
public final class OpWindow {
    public static final OpWindow EMPTY =
            new OpWindow(ImmutableQueue.empty(), HashTreePMap.empty(), 0);

    private final ImmutableQueue<Remembered> inOrder;
    private final HashPMap<OpId, Remembered> byOp;
    private final int ranges;

    private OpWindow(
            ImmutableQueue<Remembered> inOrder, HashPMap<OpId, Remembered> byOp, int ranges) {
        this.inOrder = inOrder;
        this.byOp = byOp;
        this.ranges = ranges;
    }

    /** A granted request and its answer. */
    public record Remembered(OpId op, RequestDigest request, Instant time, Answer answer) {
        int ranges() {
            return switch (answer) {
                case Answer.Created _ -> 1;
                case Answer.Done _ -> 1;
                case Answer.Appended(var it) -> it.uids().rangeCount();
                case Answer.Stored(var it) -> it.changed().rangeCount() + it.refused().rangeCount();
                case Answer.Expunged(var it) -> it.expunged().rangeCount();
                case Answer.Copied(_, var it) ->
                        it.sourceUids().rangeCount() + it.targetUids().rangeCount();
                case Answer.Reserved _ -> 1;
            };
        }
    }

    /** The window with these answers, oldest first. */
    public static OpWindow of(List<Remembered> inOrder) {
        OpWindow window = EMPTY;
        for (Remembered it : inOrder) {
            window = window.with(it);
        }
        return window;
    }

    public Optional<Remembered> of(OpId op) {
        return Optional.ofNullable(byOp.get(op));
    }

    /** All answers, oldest first. */
    public List<Remembered> toList() {
        return inOrder;
    }

    /** The number of UID ranges in all answers. */
    public int ranges() {
        return ranges;
    }

    /** The time of the last request, if there ever was one. */
    public Optional<Instant> lastTime() {
        return inOrder.isEmpty()
                ? Optional.empty()
                : Optional.of(inOrder.get(inOrder.size() - 1).time());
    }

    OpWindow plus(Remembered newest) {
        OpWindow window = with(newest);
        Instant oldest = newest.time().minus(MailboxLimits.REMEMBERED_FOR);
        while (window.inOrder.size() > 1 && window.hasTooMuch(oldest)) {
            window = window.withoutOldest();
        }
        return window;
    }

    private boolean hasTooMuch(Instant oldest) {
        return inOrder.size() > MailboxLimits.REMEMBERED_OPERATIONS
                || ranges > MailboxLimits.REMEMBERED_RANGES
                || inOrder.get(1).time().isBefore(oldest);
    }

    private OpWindow with(Remembered newest) {
        return new OpWindow(
                inOrder.plus(newest), byOp.plus(newest.op(), newest), ranges + newest.ranges());
    }

    private OpWindow withoutOldest() {
        Remembered oldest = inOrder.get(0);
        return new OpWindow(
                inOrder.withoutOldest(), byOp.minus(oldest.op()), ranges - oldest.ranges());
    }
}
