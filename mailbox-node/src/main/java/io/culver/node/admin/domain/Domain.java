package io.culver.node.admin.domain;

import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.model.DomainName;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Output;
import java.util.Optional;
import java.util.function.Function;

/**
 * A domain in a result. Storage is in octets, and an absent limit is unlimited.
 *
 * @param storage the standard quota of its accounts, as are {@code messages} and {@code mailboxes}
 * @param allottedStorage the sum of its accounts' quotas; absent if one of them is unlimited
 * @param counting whether {@code accounts} and {@code allottedStorage} are still too low
 */
public record Domain(
        DomainName domain,
        Optional<String> displayName,
        long accounts,
        Optional<Long> maxAccounts,
        Optional<Long> allottedStorage,
        Optional<Long> maxStorage,
        Standard storage,
        Standard messages,
        Standard mailboxes,
        boolean counting,
        boolean suspended) {
    /**
     * The standard quota for one resource.
     *
     * @param fromServer whether the domain has none of its own
     */
    public record Standard(Optional<Long> limit, boolean fromServer) {
        String text() {
            return Domain.text(limit) + (fromServer ? " (default)" : "");
        }
    }

    static Domain of(DomainName domain, Ledger ledger, Call<DomainTopic> on) {
        DomainSettings settings = ledger.settings();
        QuotaLimits limits = on.topic().standardQuota().with(settings.quota());
        Function<QuotaResource, Standard> standard =
                it -> new Standard(limits.of(it), !settings.quota().containsKey(it));
        return new Domain(
                domain,
                Optional.of(settings.displayName()).filter(it -> !it.isEmpty()),
                ledger.tally().accounts(),
                settings.maxAccounts(),
                ledger.tally().allottedStorage(limits.of(QuotaResource.STORAGE)),
                settings.maxStorage(),
                standard.apply(QuotaResource.STORAGE),
                standard.apply(QuotaResource.MESSAGE),
                standard.apply(QuotaResource.MAILBOX),
                ledger.isCounting(),
                on.topic().suspended().contains(domain));
    }

    /** Such as {@code 3 of 50}. */
    String accountsText() {
        return accounts + " of " + text(maxAccounts) + (counting ? ", being counted" : "");
    }

    String storageText() {
        return text(allottedStorage) + " of " + text(maxStorage);
    }

    private static String text(Optional<Long> amount) {
        return amount.map(String::valueOf).orElse("unlimited");
    }

    void print(Output out) {
        out.line("domain: %s", domain);
        displayName.ifPresent(it -> out.line("display name: %s", it));
        if (suspended) {
            out.line("state: suspended");
        }
        out.line("accounts: %s", accountsText());
        out.line("allotted storage: %s", storageText());
        out.line("standard storage: %s", storage.text());
        out.line("standard messages: %s", messages.text());
        out.line("standard mailboxes: %s", mailboxes.text());
    }
}
