package io.culver.node.site.standby;

import io.culver.node.site.store.LeftOut;

/** Ends an {@link AccountTurn} early. */
final class Stop extends RuntimeException {
    private static final long serialVersionUID = 1L;
    final LeftOut.Cause kind;

    Stop(LeftOut.Cause kind, String reason) {
        super(reason, null, false, false);
        this.kind = kind;
    }
}
