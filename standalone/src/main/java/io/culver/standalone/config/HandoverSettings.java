package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** How gradually a mailbox node takes accounts and gives them away. */
@Singleton
public record HandoverSettings(
        @Property(name = "culver.mailbox.join-time") Duration joinTime,
        @Property(name = "culver.mailbox.handover-time") Duration handoverTime,
        @Property(name = "culver.mailbox.successor-time") Duration successorTime) {
    private static final Duration LONGEST = Duration.ofHours(1);

    /**
     * Returns these settings.
     *
     * @throws ConfigurationException if a time is out of range
     */
    public HandoverSettings checked() {
        check("culver.mailbox.join-time", joinTime);
        check("culver.mailbox.handover-time", handoverTime);
        check("culver.mailbox.successor-time", successorTime);
        return this;
    }

    private static void check(String key, Duration time) {
        if (time.isNegative() || time.compareTo(LONGEST) > 0) {
            throw new ConfigurationException(key + " is " + time + ": give 0s to 1h");
        }
    }
}
