package io.culver.accounts.throttle;

import io.culver.proto.log.AuditLine;
import io.micrometer.core.instrument.MeterRegistry;

/** Counts the signs of misuse that a mailbox node finds, and begins their lines of the log. */
public record MisuseAlarms(MeterRegistry meters) {
    /** An address has failed for many users. */
    public static final String MANY_ACCOUNTS = "many-accounts";

    /** A user's password is guessed from a trusted network. */
    public static final String TRUSTED_GUESSES = "trusted-guesses";

    /**
     * Counts an alarm. The caller logs the line.
     *
     * @param address of a network, the line has the first address
     */
    public AuditLine raise(String alarm, String address, String user, String reason) {
        meters.counter("culver_alarms_total", "alarm", alarm).increment();
        return new AuditLine(null)
                .with("source.ip", address.replaceFirst("/.*", ""))
                .alarm(alarm)
                .reason(reason)
                .with("user.name", user);
    }
}
