package io.culver.imap.admission;

import com.github.benmanes.caffeine.cache.Cache;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.proto.log.AuditLine;
import java.net.InetAddress;
import java.time.Clock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reports what looks like misuse: to the log, and as a metric. Each alarm is raised once a day for
 * the same address or user. Thread-safe.
 */
final class Alarms {

    private final LimitHits hits;
    private final Cache<Network, Failures> failedUsers;
    private final Cache<LoginName, AtomicLong> downloads;

    Alarms(Clock clock, LimitHits hits) {
        this.hits = hits;
        failedUsers =
                Caches.ofAtMost(FrontendLimits.REMEMBERED_CLIENTS, clock)
                        .expireAfterWrite(FrontendLimits.ALARM_PERIOD)
                        .build();
        downloads =
                Caches.ofAtMost(FrontendLimits.REMEMBERED_CLIENTS, clock)
                        .expireAfterWrite(FrontendLimits.ALARM_PERIOD)
                        .build();
    }

    /**
     * Counts the users for whom an address has sent wrong passwords.
     *
     * @param others those who log in from there, besides one: among many, some always have an old
     *     password
     */
    void loginFailed(InetAddress client, String user, int others) {
        Failures failures =
                failedUsers.get(
                        Network.ofSite(client),
                        _ -> new Failures(ConcurrentHashMap.newKeySet(), new AtomicBoolean()));
        if (!failures.isReported.get()
                && failures.users.add(user.hashCode())
                && failures.users.size() >= FrontendLimits.ALARMING_USERS + others
                && !failures.isReported.getAndSet(true)) {
            raise("many-accounts", client, user, failures.users.size() + " users failed to log in");
        }
    }

    private record Failures(Set<Integer> users, AtomicBoolean isReported) {}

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
