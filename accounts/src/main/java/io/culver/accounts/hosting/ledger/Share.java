package io.culver.accounts.hosting.ledger;

import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.util.Map;

/** What one account takes of a domain's limits. */
public sealed interface Share {
    /** The account is not in the domain. */
    record None() implements Share {}

    /** A place among its accounts, and a storage quota. */
    record Member(QuotaSetting storage) implements Share {}

    /** The share of an account with these quota settings of its own. */
    static Member of(Map<QuotaResource, QuotaSetting> settings) {
        return new Member(
                settings.getOrDefault(QuotaResource.STORAGE, new QuotaSetting.Standard()));
    }
}
