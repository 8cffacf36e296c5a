package io.culver.node.feature.standby.follower;

import io.culver.node.feature.standby.store.LeftOut;

/** Ends an {@link AccountTurn} early. */
final class Stop extends RuntimeException {
    /** Ends the reasons that need an operator. */
    static final String REINIT = ": see 'culver site reinit'";

    private static final long serialVersionUID = 1L;
    final LeftOut.Cause kind;

    Stop(LeftOut.Cause kind, String reason) {
        super(reason, null, false, false);
        this.kind = kind;
    }
}
