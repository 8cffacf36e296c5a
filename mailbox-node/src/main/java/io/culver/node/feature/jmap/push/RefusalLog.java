package io.culver.node.feature.jmap.push;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.model.time.Clocks;
import io.culver.node.feature.webhook.feed.EventCaller;
import java.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs refused pushes, each pair of host and reason once a minute. Thread-safe. */
public final class RefusalLog {
    private static final Logger log = LoggerFactory.getLogger(RefusalLog.class);

    private final Cache<String, Boolean> logged;

    public RefusalLog(Clock clock) {
        logged =
                Caffeine.newBuilder()
                        .maximumSize(PushLimits.SERVICES)
                        .ticker(() -> Clocks.ticks(clock))
                        .expireAfterWrite(Duration.ofMinutes(1))
                        .build();
    }

    /** Takes only the host, as the rest of an address is a secret. */
    void add(String host, EventCaller.Refusal refusal) {
        if (logged.asMap().putIfAbsent(host + " " + refusal.reason(), true) == null) {
            log.atWarn()
                    .addKeyValue("host", host)
                    .addKeyValue("reason", refusal.reason())
                    .log("Push service refused a push; devices may learn of new mail late");
        }
    }
}
