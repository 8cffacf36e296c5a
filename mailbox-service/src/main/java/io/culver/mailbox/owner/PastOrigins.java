package io.culver.mailbox.owner;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.limits.OriginLimits;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Origin;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the origins of consecutive entries, of which most only refer to an earlier one. */
final class PastOrigins {
    /** Those of the latest entries, by sequence number. Null for entries before the first one. */
    private final @Nullable Origin[] latest = new Origin[OriginLimits.DISTANCE + 1];

    private final Function<ModSeq, Optional<Octets>> earlier;

    /**
     * Starts with no entries.
     *
     * @param earlier reads an entry before the first one, if it is retained
     */
    PastOrigins(Function<ModSeq, Optional<Octets>> earlier) {
        this.earlier = earlier;
    }

    /** Takes the next entry, and returns it with its origin. */
    Entry next(ModSeq seq, EntryCodec.Linked linked) {
        latest[slot(seq.value())] = linked.entry().origin();
        int distance = linked.originDistance();
        return distance > 0 && distance <= OriginLimits.DISTANCE && distance < seq.value()
                ? linked.entry().with(originAt(seq.value() - distance))
                : linked.entry();
    }

    private Origin originAt(long seq) {
        Origin origin = latest[slot(seq)];
        if (origin == null) {
            origin =
                    earlier.apply(new ModSeq(seq))
                            .map(it -> EntryCodec.decode(it).entry().origin())
                            .orElse(Origin.UNKNOWN);
            latest[slot(seq)] = origin;
        }
        return origin;
    }

    private int slot(long seq) {
        return (int) (seq % latest.length);
    }
}
