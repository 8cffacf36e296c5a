package io.culver.node.feature.standby.follower;

import io.culver.node.feature.standby.link.RecordKey;
import java.util.Optional;

/** The nodes of a standby. Each fetches the accounts that it would serve. Thread-safe. */
@FunctionalInterface
public interface Fetchers {
    /** Has the node of its items fetch a batch. */
    Assignment.Result take(Assignment batch);

    /** Absent for this node. */
    default Optional<String> nodeOf(RecordKey key) {
        return Optional.empty();
    }
}
