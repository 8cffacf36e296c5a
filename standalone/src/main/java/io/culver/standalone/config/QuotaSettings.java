package io.culver.standalone.config;

import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.admin.account.QuotaAmount;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The limits of accounts that have no limits of their own. */
@Singleton
public record QuotaSettings(
        @Property(name = "culver.quota.storage") String storage,
        @Property(name = "culver.quota.messages") String messages,
        @Property(name = "culver.quota.mailboxes") String mailboxes) {

    /**
     * Parses the three limits.
     *
     * @throws ConfigurationException if a limit is invalid
     */
    public QuotaLimits limits() {
        return QuotaLimits.NONE.with(
                Map.of(
                        QuotaResource.STORAGE,
                        limit("culver.quota.storage", QuotaResource.STORAGE, storage),
                        QuotaResource.MESSAGE,
                        limit("culver.quota.messages", QuotaResource.MESSAGE, messages),
                        QuotaResource.MAILBOX,
                        limit("culver.quota.mailboxes", QuotaResource.MAILBOX, mailboxes)));
    }

    private static QuotaSetting limit(String key, QuotaResource resource, String text) {
        try {
            return QuotaAmounts.standard(resource, text);
        } catch (ConfigurationException e) {
            throw new ConfigurationException(key + ": " + e.getMessage(), e);
        }
    }

    /** Limits that are valid, and likely mistakes. */
    public List<String> warnings() {
        return QuotaAmount.doubts(
                Optional.of(new QuotaAmount(storage)),
                Optional.of(new QuotaAmount(messages)),
                Optional.of(new QuotaAmount(mailboxes)));
    }
}
