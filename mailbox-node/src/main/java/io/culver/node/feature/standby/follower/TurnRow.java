package io.culver.node.feature.standby.follower;

import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.store.LeftOut;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * What an {@link AccountTurn} stores if it leaves its account out. The changing fields are those of
 * {@link LeftOut}: they begin with the stored values, and each write of the row has their present
 * ones. Thread-safe, because the thread that detaches a turn also writes its row.
 */
final class TurnRow {
    static final String BEING_COPIED = "It is being copied";
    static final String COPIED_ANEW = "It is copied anew";

    private final LeftOutRows.Row row;

    /** The email ids whose contents the primary could not send. */
    private final Set<Long> missing = new ConcurrentSkipListSet<>();

    /** The account's time of completeness; absent if this copy was never complete. */
    private volatile Optional<Instant> complete;

    /** The name under which operators see the row; absent until a site has reported one. */
    private volatile Optional<LoginName> name;

    /** The email id up to which a first copy has its contents. The next turn resumes there. */
    private volatile long copied;

    TurnRow(LeftOutRows.Row row) {
        this.row = row;
        complete = row.complete();
        name = row.stored().flatMap(LeftOut::account);
        copied = row.stored().map(LeftOut::copied).orElse(0L);
        row.stored().map(LeftOut::missing).ifPresent(missing::addAll);
    }

    RecordKey key() {
        return row.key();
    }

    /** The set itself, which the caller may change. */
    Set<Long> missing() {
        return missing;
    }

    Optional<Instant> complete() {
        return complete;
    }

    void setComplete(Optional<Instant> time) {
        complete = time;
    }

    boolean hasName() {
        return name.isPresent();
    }

    void setName(LoginName login) {
        name = Optional.of(login);
    }

    long copied() {
        return copied;
    }

    void setCopied(long upTo) {
        copied = upTo;
    }

    boolean hasCause(LeftOut.Cause cause) {
        return row.stored().filter(it -> it.cause() == cause).isPresent();
    }

    /** Whether the stored row says that the copy is to be replaced. */
    boolean isDiscarded() {
        return row.stored().filter(LeftOut::isGivenUp).isPresent();
    }

    Verdict.Mark mark() {
        if (row.stored().isEmpty()) {
            return Verdict.Mark.NONE;
        }
        return isDiscarded() ? Verdict.Mark.DISCARDED : Verdict.Mark.LEFT_OUT;
    }

    /** The row as it would be stored now. */
    Optional<LeftOut> leftOut(LeftOut.Cause cause, String reason) {
        return Optional.of(
                new LeftOut(key(), name, cause, reason, complete, List.copyOf(missing), copied));
    }

    Optional<LeftOut> unfinished() {
        return leftOut(LeftOut.Cause.UNFINISHED, BEING_COPIED);
    }

    void store(Optional<LeftOut> next) {
        row.store(next);
    }

    void storeIfAbsent(Optional<LeftOut> next) {
        row.storeIfAbsent(next);
    }

    /** Forgets all progress, and stores that the copy is to be replaced. */
    void discard() {
        complete = Optional.empty();
        missing.clear();
        copied = 0;
        boolean isPacked = hasCause(LeftOut.Cause.PACKED);
        store(leftOut(isPacked ? LeftOut.Cause.PACKED : LeftOut.Cause.DISCARDED, COPIED_ANEW));
    }

    /** As {@link LeftOutRows.Row#end}, but a decision to discard the copy stays. */
    Assignment.Outcome end(Optional<LeftOut> next, Optional<ModSeq> reached) {
        return row.end(isDiscarded() ? row.stored() : next, reached);
    }
}
