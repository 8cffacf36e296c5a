package io.culver.node.feature.spam;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.mailbox.store.LogPosition;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.past.timeline.UploadMove;
import io.culver.node.feature.past.timeline.UploadMoves;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects the next lessons of an account from its log, as many as one turn sends. */
final class Lessons implements PastVisitor {
    private final LogPosition from;
    private final List<Lesson> found = new ArrayList<>();
    private boolean hasSeenNext;

    private final Function<Instant, UploadMoves> replay;
    private @Nullable UploadMoves uploads;

    Lessons(LogPosition from, Function<Instant, UploadMoves> replay) {
        this.replay = replay;
        this.from = from;
    }

    @Override
    public boolean visit(AccountState before, ModSeq seq, Entry entry) {
        boolean isNext = seq.equals(from.known().next());
        hasSeenNext |= isNext;
        Optional<Verdict> verdict = Verdict.of(before, entry.change(), entry.origin());
        if (verdict.isPresent()) {
            Change.MessagesCopied copy = Verdict.copyIn(entry.change()).orElseThrow();
            UidSet unsent = copy.sourceUids();
            if (isNext && from.part() > 0) {
                unsent = unsent.minus(UidSet.of(new Uid(1), new Uid(from.part())));
            }
            before.requireMailbox(copy.source()).messages().select(unsent).stream()
                    .flatMap(SelectedRows::stream)
                    .limit(SpamLimits.LESSONS_IN_A_TURN - found.size())
                    .map(it ->
                            new Lesson(
                                    verdict.get(),
                                    it.email(),
                                    it.size(),
                                    new LogPosition(before.seq(), it.uid().value())))
                    .forEach(found::add);
        } else if (SecondHalves.include(before, entry, entry.origin())) {
            if (uploads == null) {
                uploads = replay.apply(entry.time());
            }
            add(uploads.at(seq), before.seq(), isNext ? from.part() : 0);
        }
        return !isFull();
    }

    private void add(List<UploadMove> moves, ModSeq known, long sent) {
        for (long i = sent; i < moves.size() && !isFull(); i++) {
            UploadMove move = moves.get((int) i);
            var after = new LogPosition(known, i + 1);
            Verdict.between(move.from(), move.to())
                    .ifPresent(it ->
                            found.add(
                                    new Lesson(
                                            it,
                                            move.original().email(),
                                            move.original().size(),
                                            after)));
        }
    }

    /** In the order of the log. */
    List<Lesson> all() {
        return found;
    }

    /** Whether more lessons may follow. */
    boolean isFull() {
        return found.size() == SpamLimits.LESSONS_IN_A_TURN;
    }

    /** Whether entries between the position and this one were no longer retained. */
    boolean hasGapUpTo(ModSeq end) {
        return end.isAfter(from.known()) && !hasSeenNext;
    }
}
