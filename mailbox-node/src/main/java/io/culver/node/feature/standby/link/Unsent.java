package io.culver.node.feature.standby.link;

import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.Map;
import java.util.Optional;

/**
 * Where the receivers of events and the spam filter wait in one account.
 *
 * @param shared the row of those that share one
 */
public record Unsent(Optional<Octets> shared, Map<LogPositions.Receiver, Position> own) {
    public static final Unsent NOTHING = new Unsent(Optional.empty(), Map.of());

    public record Position(LogPosition reached, ModSeq lastBase) {}
}
