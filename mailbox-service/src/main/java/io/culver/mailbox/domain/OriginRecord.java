package io.culver.mailbox.domain;

import io.culver.model.Origin;
import java.time.Instant;
import java.util.Optional;

/**
 * An origin that an entry stores in full, so that later entries can refer to it.
 *
 * @param time of that entry
 */
public record OriginRecord(Origin origin, Instant time) {
    /** The record in an entry as it is stored, if there is one. */
    public static Optional<OriginRecord> in(Entry stored) {
        return stored.origin() instanceof Origin.Unknown
                ? Optional.empty()
                : Optional.of(new OriginRecord(stored.origin(), stored.time()));
    }
}
