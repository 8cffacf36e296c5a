package io.culver.accounts.hosting.ledger;

import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What administrators have set for a domain.
 *
 * @param displayName empty if it has none
 * @param quota of accounts without settings of their own; other resources have the server's limit
 * @param maxStorage the most that the storage quotas of its accounts may add up to, in octets
 */
public record DomainSettings(
        String displayName,
        Map<QuotaResource, QuotaSetting> quota,
        Optional<Long> maxAccounts,
        Optional<Long> maxStorage) {
    public static final DomainSettings NONE =
            new DomainSettings("", Map.of(), Optional.empty(), Optional.empty());

    public DomainSettings {
        quota =
                quota.entrySet().stream()
                        .filter(it -> !(it.getValue() instanceof QuotaSetting.Standard))
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The storage quota of accounts without one of their own, if the domain sets an amount. */
    public Optional<Long> standardStorage() {
        return QuotaLimits.NONE.with(quota).of(QuotaResource.STORAGE);
    }
}
