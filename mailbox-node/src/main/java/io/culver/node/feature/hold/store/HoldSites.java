package io.culver.node.feature.hold.store;

import io.culver.model.AccountId;
import java.util.List;
import java.util.Optional;

/** What legal holds need of the standby. */
public interface HoldSites {
    /** Without a standby. */
    HoldSites NONE = new HoldSites() {};

    /**
     * Waits a short time until the standby has the holds of these accounts. Returns a warning if it
     * may lack them.
     */
    default Optional<String> awaitShipped(List<AccountId> accounts) {
        return Optional.empty();
    }

    /** Counts forced promotions. */
    default int term() {
        return 0;
    }
}
