package io.culver.node.feature.webhook.domain;

import io.culver.mailbox.store.LogPosition;
import io.culver.model.DomainName;
import io.culver.model.ModSeq;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * How far the receivers with waiting events are in one account.
 *
 * <p>Invariant: if a wanted entry has not been sent, or a commit with one can still be appended,
 * the receiver has a position before it.
 */
public record AccountPositions(Map<FeedKey, Waiting> receivers, Optional<Cover> cover) {
    public static final AccountPositions NONE = new AccountPositions(Map.of(), Optional.empty());

    /**
     * A receiver's feed.
     *
     * @param number even for the log, odd for alarms
     */
    public record FeedKey(int number, Optional<DomainName> domain) {
        public boolean isOfAlarms() {
            return number % 2 != 0;
        }
    }

    /**
     * How far a receiver has come.
     *
     * @param isAtEnd whether a commit ends there
     */
    public record Reached(LogPosition position, boolean isAtEnd) {
        public Reached max(Reached other) {
            int order = position.compareTo(other.position);
            return order > 0 || (order == 0 && isAtEnd) ? this : other;
        }
    }

    /**
     * One receiver.
     *
     * @param lastBase the latest head to which a commit for it was about to be appended
     * @param since no waiting event is much older
     */
    public record Waiting(Reached reached, ModSeq lastBase, Instant since) {
        public LogPosition position() {
            return reached.position;
        }

        Waiting expecting(ModSeq base) {
            return base.isAfter(lastBase) ? new Waiting(reached, base, since) : this;
        }
    }

    /**
     * Lets one node append to any head up to {@code until}, for the receivers that have a position.
     */
    public record Cover(long holder, ModSeq until, Instant taken) {}

    public AccountPositions {
        receivers = Map.copyOf(receivers);
    }

    public Optional<Waiting> of(FeedKey key) {
        return Optional.ofNullable(receivers.get(key));
    }

    /** With a commit for these receivers that may follow {@code base}. */
    public AccountPositions expecting(Collection<FeedKey> keys, ModSeq base, Instant now) {
        var first = new Waiting(new Reached(LogPosition.after(base), false), base, now);
        Map<FeedKey, Waiting> next = new HashMap<>(receivers);
        for (FeedKey key : keys) {
            next.merge(
                    key,
                    first,
                    (known, _) ->
                            known.position().compareTo(first.position()) <= 0
                                    ? known.expecting(base)
                                    : first.expecting(known.lastBase));
        }
        return new AccountPositions(next, cover);
    }

    /** With this cover, unless another node can still use its own. */
    public AccountPositions covering(Cover wanted, ModSeq base) {
        Optional<ModSeq> ofOther = cover.filter(it -> it.holder != wanted.holder).map(Cover::until);
        if (ofOther.filter(it -> !base.isAfter(it)).isPresent()) {
            return this;
        }
        return changing(
                (key, it) -> key.isOfAlarms() ? it : it.expecting(ofOther.orElse(ModSeq.ZERO)),
                Optional.of(wanted));
    }

    /**
     * Without the cover of this holder.
     *
     * @param bases the last that it has used for each receiver
     */
    public AccountPositions released(long holder, Map<FeedKey, ModSeq> bases) {
        return changing(
                (key, it) -> it.expecting(bases.getOrDefault(key, ModSeq.ZERO)),
                cover.filter(it -> it.holder != holder));
    }

    /** With positions that have moved forward. */
    public AccountPositions advanced(Map<FeedKey, Reached> progress, Instant now) {
        return changing(
                (key, it) -> {
                    Reached next = it.reached.max(progress.getOrDefault(key, it.reached));
                    return next.equals(it.reached)
                            ? it
                            : new Waiting(next, it.lastBase, next.isAtEnd ? now : it.since);
                },
                cover);
    }

    /**
     * Without the receivers that are beyond every head to which a commit for them can be appended.
     */
    public AccountPositions settled() {
        return without(this::isDone);
    }

    private boolean isDone(FeedKey key) {
        Waiting it = of(key).orElseThrow();
        ModSeq known = it.position().known();
        return it.reached.isAtEnd
                && known.isAfter(it.lastBase)
                && (key.isOfAlarms() || cover.map(Cover::until).map(known::isAfter).orElse(true));
    }

    public AccountPositions without(Predicate<FeedKey> isGone) {
        Map<FeedKey, Waiting> next = new HashMap<>(receivers);
        next.keySet().removeIf(isGone);
        return next.isEmpty() ? NONE : new AccountPositions(next, cover);
    }

    private AccountPositions changing(
            BiFunction<FeedKey, Waiting, Waiting> change, Optional<Cover> other) {
        Map<FeedKey, Waiting> next = new HashMap<>(receivers);
        next.replaceAll(change);
        return new AccountPositions(next, other);
    }
}
