package io.culver.node.feature.standby.link;

import io.culver.model.DataSize;
import java.time.Duration;

/**
 * The settings of {@code culver.site}.
 *
 * @param pause from the beginning of one pass to that of the next
 * @param history how long a standby keeps the past
 * @param copiedPerSecond by each node, of accounts that it does not have yet
 */
public record SiteConfig(
        SiteNetwork network, Duration pause, Duration history, DataSize copiedPerSecond) {
    public static final SiteConfig NONE =
            new SiteConfig(
                    SiteNetwork.NONE,
                    Duration.ofSeconds(1),
                    Duration.ofDays(35),
                    DataSize.ofMebibytes(32));
}
