package io.culver.standalone.config;

import io.culver.node.admin.sieve.RelaySetting;
import io.culver.sieve.SieveLanguage;
import io.culver.sieve.delivery.RunLimits;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.DateTimeException;
import java.time.ZoneId;

/** How the role lmtp runs Sieve scripts. */
@Singleton
public record FilterSettings(
        @Property(name = "culver.sieve.before") String before,
        @Property(name = "culver.sieve.after") String after,
        @Property(name = "culver.sieve.redirect-sender") String redirectSender,
        @Property(name = "culver.sieve.any-sender") boolean anySender,
        @Property(name = "culver.sieve.notifications") int notifications,
        @Property(name = "culver.sieve.spam-header") String spamHeader,
        @Property(name = "culver.sieve.spam-score-max") double spamScoreMax,
        @Property(name = "culver.sieve.virus-header") String virusHeader,
        @Property(name = "culver.sieve.redirects") int redirects,
        @Property(name = "culver.sieve.actions") int actions,
        @Property(name = "culver.sieve.million-steps") int millionSteps,
        @Property(name = "culver.sieve.body-mebibytes") int bodyMebibytes,
        @Property(name = "culver.sieve.time-zone") String timeZone,
        @Property(name = "culver.sieve.addresses-per-hour") int addressesPerHour) {
    public int checkedAddresses() {
        return NumberRange.between(
                1, RelaySetting.ADDRESSES_MAX, "culver.sieve.addresses-per-hour", addressesPerHour);
    }

    /**
     * The zone of dates for which a script names none. Fails with {@link ConfigurationException} if
     * it is unknown. RFC 5260 §4.1
     */
    public ZoneId zone() {
        try {
            return timeZone.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(timeZone);
        } catch (DateTimeException _) {
            throw new ConfigurationException(
                    "culver.sieve.time-zone is %s: give a zone such as UTC or Europe/Berlin"
                            .formatted(timeZone));
        }
    }

    /** Fails with {@link ConfigurationException} if one is out of range. */
    public RunLimits limits() {
        int most = NumberRange.between(1, 1000, "culver.sieve.actions", actions);
        return new RunLimits(
                1_000_000L
                        * NumberRange.between(
                                1, 10_000, "culver.sieve.million-steps", millionSteps),
                most,
                NumberRange.between(
                        0,
                        most,
                        "culver.sieve.redirects, which count among culver.sieve.actions,",
                        redirects),
                NumberRange.between(1, 64, "culver.sieve.body-mebibytes", bodyMebibytes) << 20);
    }

    /** Sieve, for the roles that only check scripts. */
    public SieveLanguage language() {
        return new SieveLanguage(limits(), anySender);
    }
}
