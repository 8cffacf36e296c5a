package io.culver.imap.admission;

import com.github.benmanes.caffeine.cache.Cache;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.model.LoginName;
import io.culver.proto.log.AuditLine;
import io.culver.runtime.memory.HeapShare;
import java.net.InetAddress;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reports what looks like misuse: to the log, and as a metric. Each alarm is raised once a day for
 * the same user. Thread-safe.
 */
final class Alarms {

    private final LimitHits hits;
    private final Cache<LoginName, AtomicLong> downloads;

    Alarms(Clock clock, LimitHits hits) {
        this.hits = hits;
        downloads =
                Caches.ofAtMost(
                                HeapShare.COUNTED_CLIENTS.entries(FrontendLimits.CLIENT_OCTETS),
                                clock)
                        .expireAfterWrite(FrontendLimits.ALARM_PERIOD)
                        .build();
    }

    /** Counts the octets that a user downloads. */
    void sent(LoginName user, InetAddress client, long octets) {
        AtomicLong day = downloads.get(user, _ -> new AtomicLong());
        long alarming = FrontendLimits.ALARMING_DOWNLOAD.octets();
        long after = day.addAndGet(octets);
        if (after >= alarming && after - octets < alarming) {
            raise("mass-download", client, user.value(), (after >> 20) + " MiB");
        }
    }

    private void raise(String alarm, InetAddress client, String user, String reason) {
        hits.countAlarm(alarm);
        new AuditLine(null)
                .with("source.ip", client.getHostAddress())
                .alarm(alarm)
                .reason(reason)
                .with("user.name", user)
                .log("Alarm");
    }
}
