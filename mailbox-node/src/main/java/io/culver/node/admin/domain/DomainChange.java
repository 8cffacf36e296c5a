package io.culver.node.admin.domain;

import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.admin.account.QuotaAmount;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The settings that a command names. The others stay as they are. */
record DomainChange(
        Optional<String> displayName,
        Map<QuotaResource, QuotaSetting> quota,
        Optional<QuotaSetting> maxAccounts,
        Optional<QuotaSetting> maxStorage) {
    static final String DOMAIN = "The domain, such as example.org.";
    static final String DISPLAY_NAME = "The name that is shown, such as that of a company.";
    static final String STORAGE =
            "The standard quota for the size of an account's mail: such as 5G, unlimited, or default.";
    static final String MESSAGES = "The standard quota for the number of messages.";
    static final String MAILBOXES = "The standard quota for the number of mailboxes.";
    static final String MAX_ACCOUNTS = "The most accounts of the domain, or unlimited.";
    static final String MAX_STORAGE =
            "The most that the storage quotas of its accounts may add up to: such as 1T, or unlimited.";

    /**
     * @throws IllegalArgumentException if an amount is invalid
     */
    static DomainChange of(
            Optional<String> displayName,
            Optional<QuotaAmount> storage,
            Optional<QuotaAmount> messages,
            Optional<QuotaAmount> mailboxes,
            Optional<QuotaAmount> maxAccounts,
            Optional<QuotaAmount> maxStorage) {
        return new DomainChange(
                displayName,
                QuotaAmount.settings(storage, messages, mailboxes),
                maxAccounts.map(it -> it.of(QuotaResource.MAILBOX)),
                maxStorage.map(it -> it.of(QuotaResource.STORAGE)));
    }

    DomainSettings applyTo(DomainSettings settings) {
        Map<QuotaResource, QuotaSetting> all = new HashMap<>(settings.quota());
        all.putAll(quota);
        return new DomainSettings(
                displayName.orElse(settings.displayName()),
                all,
                maxAccounts.map(DomainChange::limit).orElse(settings.maxAccounts()),
                maxStorage.map(DomainChange::limit).orElse(settings.maxStorage()));
    }

    private static Optional<Long> limit(QuotaSetting setting) {
        return setting instanceof QuotaSetting.AtMost(var amount)
                ? Optional.of(amount)
                : Optional.empty();
    }
}
