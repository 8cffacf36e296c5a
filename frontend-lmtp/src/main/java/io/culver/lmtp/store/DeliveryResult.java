package io.culver.lmtp.store;

import io.culver.model.sieve.FilteredAccount;

/** What the account's node did with a message. */
public sealed interface DeliveryResult {
    /** The account has no active script, and has the message now. */
    record Stored() implements DeliveryResult {}

    /** Nothing was stored, as the account's script has to run first. */
    record NeedsFilter(FilteredAccount account) implements DeliveryResult {}
}
