package io.culver.standalone.server;

import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.throttle.MisuseAlarms;
import io.culver.imap.limits.ClientLimit;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.login.LoginAlarm;
import io.culver.proto.trust.MethodCallers;
import io.culver.runtime.schedule.WorkLimit;
import io.culver.search.limits.SearchLimits;
import io.culver.standalone.config.Role;
import io.culver.storage.StorageLimit;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Creates the counters that alerts read before their first event. Prometheus sees no increase in a
 * series that begins at 1.
 */
final class ZeroCounters {
    private final MeterRegistry meters;

    private ZeroCounters(MeterRegistry meters) {
        this.meters = meters;
    }

    static void register(Role role, MeterRegistry meters) {
        var counters = new ZeroCounters(meters);
        switch (role) {
            case FRONTEND_IMAP -> counters.imap();
            case LMTP -> counters.lmtp();
            case MAILBOX -> counters.mailbox();
            case SEARCH -> counters.search();
            case FRONTEND_HTTP -> counters.http("api");
            case ALL -> {
                counters.imap();
                counters.lmtp();
                counters.mailbox();
                counters.search();
                counters.http("api");
            }
        }
    }

    private void imap() {
        meters.counter("imap_unavailable_total");
        logins("imap_logins_total");
        each("imap_alarms_total", "alarm", "mass-download");
        http("jmap");
    }

    private void lmtp() {
        meters.counter("lmtp_unavailable_total");
        logins("lmtp_logins_total");
        Stream.of("ok", "deferred", "rejected")
                .forEach(it -> meters.timer("lmtp_delivery_seconds", "result", it));
    }

    private void logins(String name) {
        Stream.of("ok", "failed", "unavailable")
                .forEach(it -> meters.counter(name, "mechanism", "PLAIN", "result", it));
        each("imap_limit_hits_total", "limit", ClientLimit.values());
    }

    private void http(String part) {
        meters.timer("culver_http_seconds", "part", part, "status", "503");
    }

    private void mailbox() {
        each("culver_alarms_total", "alarm", LoginAlarm.Kind.values());
        each(
                "culver_alarms_total",
                "alarm",
                MisuseAlarms.MANY_ACCOUNTS,
                MisuseAlarms.TRUSTED_GUESSES);
        each("culver_limit_hits_total", "limit", AccountLimit.values());
        each("culver_limit_hits_total", "limit", StorageLimit.values());
        each("culver_limit_hits_total", "limit", MailboxLimit.values());
        each("culver_limit_hits_total", "limit", WorkLimit.values());
        each("culver_pushes_total", "outcome", "sent", "refused", "dropped");
        each("culver_submissions_total", "outcome", "sent", "refused", "failed");
        refusedCalls();
    }

    private void search() {
        each("search_limit_hits_total", "limit", SearchLimits.Exceeded.values());
        refusedCalls();
    }

    private void refusedCalls() {
        each("culver_refused_calls_total", "method", MethodCallers.listed().toArray(String[]::new));
    }

    private void each(String name, String label, Enum<?>[] values) {
        for (Enum<?> it : values) {
            meters.counter(name, label, it.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
    }

    private void each(String name, String label, String... values) {
        Stream.of(values).forEach(it -> meters.counter(name, label, it));
    }
}
