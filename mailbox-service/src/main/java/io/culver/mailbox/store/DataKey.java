package io.culver.mailbox.store;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The key of one account, as it is stored. The key itself never changes.
 *
 * @param forms the key, encrypted with each of some master keys, by their fingerprints
 * @param usedFrom values are encrypted from this time on
 * @param hasPlainData whether the account is older than its key
 * @param unusedSince when the account was found to be erased
 * @param replacesLost whether it has replaced a lost key when the account was erased
 */
public record DataKey(
        AccountId account,
        Map<String, Octets> forms,
        Instant usedFrom,
        boolean hasPlainData,
        Optional<Instant> unusedSince,
        boolean replacesLost) {
    public DataKey {
        forms = Map.copyOf(forms);
    }

    /** An account's first key. */
    public DataKey(
            AccountId account,
            Map<String, Octets> forms,
            Instant usedFrom,
            boolean hasPlainData,
            Optional<Instant> unusedSince) {
        this(account, forms, usedFrom, hasPlainData, unusedSince, false);
    }

    public DataKey replacingLost() {
        return new DataKey(account, forms, usedFrom, hasPlainData, unusedSince, true);
    }

    public DataKey withForms(Map<String, Octets> others) {
        return new DataKey(account, others, usedFrom, hasPlainData, unusedSince, replacesLost);
    }

    public DataKey withUnusedSince(Optional<Instant> time) {
        return new DataKey(account, forms, usedFrom, hasPlainData, time, replacesLost);
    }
}
