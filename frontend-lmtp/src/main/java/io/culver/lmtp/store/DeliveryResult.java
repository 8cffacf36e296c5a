package io.culver.lmtp.store;

import io.culver.model.sieve.FilteredAccount;

/** What the account's node did with a message. */
public sealed interface DeliveryResult {
    /** No script had to run, and the account has the message now. */
    record Stored() implements DeliveryResult {}

    /** Nothing was stored, as scripts have to run first. */
    record NeedsFilter(FilteredAccount account) implements DeliveryResult {}
}
