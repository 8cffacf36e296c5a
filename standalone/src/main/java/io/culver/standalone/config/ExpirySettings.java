package io.culver.standalone.config;

import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.node.admin.expiry.ExpiryPeriods;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** When Trash and Junk are emptied. */
@Singleton
public record ExpirySettings(
        @Property(name = "culver.expiry.trash") String trash,
        @Property(name = "culver.expiry.junk") String junk) {
    /**
     * The periods of accounts without their own.
     *
     * @throws ConfigurationException if one is no number of days
     */
    public ExpiryPeriods periods() {
        return new ExpiryPeriods(
                period("culver.expiry.trash", trash), period("culver.expiry.junk", junk));
    }

    private static ExpiryPeriod period(String key, String text) {
        return ConfigurationException.check(key, () -> ExpiryPeriod.parse(text));
    }
}
