package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.FollowingMark;
import io.culver.mailbox.domain.Skip;
import io.culver.mailbox.domain.SkipMark;
import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Compares accounts with the last gap in the store's heartbeat. Thread-safe. ADR 0121
 *
 * @param heartbeat absent while no account may skip
 * @param beforeRenewal gets an account of which a mailbox is about to get a new UIDVALIDITY
 */
public record Gaps(
        Supplier<Optional<Heartbeat>> heartbeat,
        BiConsumer<AccountId, AccountState> beforeRenewal) {
    public static final Gaps NONE = new Gaps(Optional::empty, (_, _) -> {});

    /** What the account must skip before it gives another number. Usually reads nothing. */
    Optional<Skip> due(AccountState state) {
        return heartbeat.get().flatMap(it -> due(state, it));
    }

    private static Optional<Skip> due(AccountState state, Heartbeat store) {
        Heartbeat.Gap gap = store.gap();
        if (gap.age() == 0 || FollowingMark.follows(state.annotations())) {
            return Optional.empty();
        }
        long marked = SkipMark.of(state).gap();
        if (marked > gap.age()) {
            gap = store.reread(); // another node knows more, or the mark is of another store
        }
        long seconds = gap.age() - marked;
        if (seconds == 0 || gap.age() == 0 || (seconds < 0 && gap.isAssumed())) {
            return Optional.empty();
        }
        return Optional.of(
                new Skip(state, gap.age(), seconds > 0 ? seconds : Heartbeat.bounded(seconds)));
    }

    /**
     * Whether a client has this mod-sequence from a time that the store has lost.
     *
     * @param current with all changes that were acknowledged
     */
    boolean isLost(AccountState current, ModSeq seq) {
        if (!seq.isAfter(current.seq())) {
            return current.lives().skipAfterGap(seq);
        }
        return due(current).isPresent() || Skip.mayBeOfLaterSkip(current, seq);
    }
}
