package io.culver.node.feature.bucket;

import io.culver.node.feature.bucket.domain.ObjectTimes;
import java.time.Duration;

/** The waiting times of object storage for tests that are not about them. */
public final class UsualTimes {
    public static final ObjectTimes OF_OBJECTS =
            new ObjectTimes(
                    Duration.ofDays(7),
                    Duration.ofDays(1),
                    Duration.ofHours(1),
                    Duration.ofHours(1),
                    Duration.ofDays(35),
                    Duration.ofDays(14),
                    Duration.ofHours(6));

    private UsualTimes() {}
}
