package io.culver.mailbox.store;

import io.culver.model.AccountId;
import io.culver.storage.codec.MasterKeys;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What the commands for encryption at rest need of the layer below a store's ports. ADR 0115 */
public interface Encryption {
    /** The owner of the data key for values that belong to no account. */
    AccountId INSTALLATION = new AccountId(new UUID(0, 0));

    AccountRows accountRows();

    MasterKeys masterKeys();

    PassingKeys passing();

    KeyRecovery recovery();

    /** Makes earlier versions refuse the store. Can be repeated. */
    void mark();

    /**
     * Gives an existing account a data key, unless it has one. Fails with {@code UNAVAILABLE} if it
     * has encrypted data, but no key.
     *
     * @return the time from which the new key is used; absent if none was added
     */
    Optional<Instant> addKey(AccountId account, KeyChain chain);

    /**
     * The keys for whose lack calls have failed lately, and would fail again, in words for the
     * operator.
     */
    List<String> missingKeys();
}
