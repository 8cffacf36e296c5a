package io.culver.node.feature.webhook.position;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.feature.webhook.codec.PositionsCodec;
import io.culver.node.feature.webhook.domain.AccountPositions;
import io.culver.node.feature.webhook.domain.AccountPositions.Cover;
import io.culver.node.feature.webhook.domain.AccountPositions.FeedKey;
import io.culver.node.feature.webhook.domain.AccountPositions.Reached;
import io.culver.node.feature.webhook.domain.AccountPositions.Waiting;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node knows of an account's row, and has yet to store there. Callers hold its monitor.
 */
final class OpenRow {
    private static final Logger log = LoggerFactory.getLogger(OpenRow.class);

    private final AccountId account;
    private final SharedPositionRows rows;
    private final Clock clock;
    private final RandomGenerator random;
    private final long holder;
    private final Map<FeedKey, Reached> progress = new HashMap<>();

    /** The heads to which commits were about to be appended under the cover. */
    private final Map<FeedKey, ModSeq> bases = new HashMap<>();

    /** The row as it was last read or written; it may have changed since. */
    private AccountPositions known = AccountPositions.NONE;

    private Optional<UUID> version = Optional.empty();
    private boolean hasCommitted;
    private boolean mayHoldCover;

    /** Whether the last write is known to have left this node its cover. */
    private boolean holdsCover;

    OpenRow(AccountId account, SharedPositionRows rows, Clock clock, RandomGenerator random) {
        this.account = account;
        this.rows = rows;
        this.clock = clock;
        this.random = random;
        holder = random.nextLong();
    }

    /** A damaged row must not stop the account's mail. */
    static AccountPositions decode(AccountId account, Octets value) {
        try {
            return PositionsCodec.decode(value);
        } catch (MailException damage) {
            if (damage.has(Cause.NEWER_FORMAT)) {
                throw new MailException(
                        MailError.UNAVAILABLE,
                        "A newer version has written the positions of receivers");
            }
            log.atWarn()
                    .addKeyValue("account", account)
                    .log(
                            "Positions of receivers are damaged; fetch the events that waited with culver event list");
            return AccountPositions.NONE;
        }
    }

    Optional<SharedPositionRows.Found> read() {
        Optional<SharedPositionRows.Found> found = rows.find(account);
        known = found.map(it -> decode(account, it.value())).orElse(AccountPositions.NONE);
        version = found.map(SharedPositionRows.Found::version);
        return found;
    }

    boolean isKnown() {
        return version.isPresent();
    }

    Optional<Waiting> known(FeedKey key) {
        return known.advanced(progress, clock.instant()).of(key);
    }

    /**
     * Records that a commit for these receivers may follow {@code base}. Returns whether the row
     * existed.
     *
     * @param readsFirst if not, the row is taken to be as it is known
     */
    boolean expect(Set<FeedKey> keys, ModSeq base, boolean readsFirst) {
        boolean isOfLog = keys.stream().noneMatch(FeedKey::isOfAlarms);
        if (isOfLog && covers(keys, base)) {
            keys.forEach(
                    it -> bases.merge(it, base, (one, other) -> one.isAfter(other) ? one : other));
            return true;
        }
        boolean takesCover = isOfLog && hasCommitted;
        hasCommitted |= isOfLog;
        mayHoldCover |= takesCover;
        var cover =
                new Cover(
                        holder,
                        new ModSeq(base.value() + PositionLimits.COVERED_ENTRIES - 1),
                        clock.instant());
        for (int attempt = 0; attempt < ReceiverLimits.LOST_RACES; attempt++) {
            if (readsFirst || attempt > 0) {
                var _ = read();
            }
            boolean existed = isKnown();
            AccountPositions next =
                    known.advanced(progress, clock.instant())
                            .released(holder, bases)
                            .expecting(keys, base, clock.instant());
            if (write((takesCover ? next.covering(cover, base) : next).settled())) {
                return existed;
            }
        }
        throw unavailable();
    }

    private boolean covers(Set<FeedKey> keys, ModSeq base) {
        return holdsCover
                && known.receivers().keySet().containsAll(keys)
                && known.cover()
                        .filter(it ->
                                it.holder() == holder
                                        && !base.isAfter(it.until())
                                        && isYounger(it, 1))
                        .isPresent();
    }

    private boolean isYounger(Cover cover, int times) {
        return Duration.between(cover.taken(), clock.instant())
                        .abs()
                        .compareTo(PositionLimits.COVER_TIME.multipliedBy(times))
                < 0;
    }

    void advance(FeedKey key, Reached reached) {
        progress.merge(key, reached, Reached::max);
    }

    void storeProgress() {
        if (!progress.isEmpty()) {
            change(it -> it);
        }
    }

    /** Also gives up the cover. */
    void storeAll() {
        if (mayHoldCover || !progress.isEmpty()) {
            holdsCover = false;
            change(it -> it.released(holder, bases));
            mayHoldCover = false;
        }
    }

    /** Waits for the end of another node's cover, as the account may be undeleted. */
    void forget(FeedKey key) {
        change(it ->
                it.cover()
                                .filter(cover -> cover.holder() != holder && isYounger(cover, 2))
                                .isPresent()
                        ? it
                        : it.without(key::equals));
    }

    private void change(UnaryOperator<AccountPositions> change) {
        for (int attempt = 0; attempt < ReceiverLimits.LOST_RACES; attempt++) {
            Optional<SharedPositionRows.Found> found = read();
            AccountPositions next =
                    change.apply(known.advanced(progress, clock.instant())).settled();
            if (next.equals(AccountPositions.NONE)) {
                known = next;
                version = Optional.empty();
                found.ifPresent(it -> rows.delete(account, it));
            }
            if (next.equals(known) || write(next)) {
                progress.clear();
                return;
            }
        }
        throw unavailable();
    }

    private boolean write(AccountPositions next) {
        var id = new UUID(random.nextLong(), random.nextLong());
        holdsCover = false;
        if (!rows.swap(account, version, id, PositionsCodec.encode(next))) {
            return false;
        }
        known = next;
        version = Optional.of(id);
        progress.clear();
        holdsCover = next.cover().filter(it -> it.holder() == holder).isPresent();
        return true;
    }

    static MailException unavailable() {
        return new MailException(MailError.UNAVAILABLE, "A receiver's position was not stored");
    }
}
