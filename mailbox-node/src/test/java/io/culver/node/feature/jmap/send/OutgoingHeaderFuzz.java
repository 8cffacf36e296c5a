package io.culver.node.feature.jmap.send;

import io.culver.model.email.SetError;

/** Any header can be sent, or is refused. RFC 5322 §2.2 */
public final class OutgoingHeaderFuzz {
    private OutgoingHeaderFuzz() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) {
        try {
            var header = new OutgoingHeader(octets);
            var _ = header.senders();
            var _ = header.recipients();
            var _ = header.forRelay();
        } catch (SetError _) {
            // The user gets its reason.
        }
    }
}
