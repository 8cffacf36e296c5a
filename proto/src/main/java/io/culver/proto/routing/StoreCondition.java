package io.culver.proto.routing;

import io.culver.proto.mailbox.v1.ProbeResponse;
import io.culver.runtime.probe.Delays;
import java.time.Duration;

/**
 * How a mailbox node finds its store.
 *
 * @param delay of a small read; {@link Delays#FAILED} if that fails
 * @param isRecovering whether the node has given up its weight, is sound again, and does not have
 *     its share yet
 */
public record StoreCondition(Duration delay, boolean isRecovering) {
    static StoreCondition decode(ProbeResponse.StoreCondition message) {
        return new StoreCondition(
                Duration.ofMillis(Integer.toUnsignedLong(message.getDelayMillis())),
                message.getIsRecovering());
    }

    ProbeResponse.StoreCondition encode() {
        return ProbeResponse.StoreCondition.newBuilder()
                .setDelayMillis(Math.toIntExact(delay.toMillis()))
                .setIsRecovering(isRecovering)
                .build();
    }
}
