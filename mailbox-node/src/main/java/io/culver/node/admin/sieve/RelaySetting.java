package io.culver.node.admin.sieve;

import io.culver.model.email.SubmissionRelay;
import java.util.Optional;

/**
 * {@code culver.lmtp.relay}, as this node knows it. Scripts need it to forward and answer mail, and
 * JMAP to send.
 *
 * @param recipientsPerHour of one account by JMAP; 0 if nobody may send
 * @param addressesPerHour the different addresses to which the filters of one account may send
 */
public record RelaySetting(
        Optional<SubmissionRelay> relay, int recipientsPerHour, int addressesPerHour) {
    /** The highest {@code addressesPerHour} with which {@link SentCounts} fit into their row. */
    public static final int ADDRESSES_MAX = 4_000;

    public static final RelaySetting NONE = new RelaySetting(Optional.empty(), 0, ADDRESSES_MAX);

    public boolean isSet() {
        return relay.isPresent();
    }

    public Optional<SubmissionRelay> forUsers() {
        return relay.filter(_ -> recipientsPerHour > 0);
    }
}
