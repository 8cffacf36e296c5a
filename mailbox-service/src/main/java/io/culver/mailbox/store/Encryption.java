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

    /** How the name of a missing data key begins. */
    String DATA_KEY_OF = "data key of ";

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
     * Whether the stored key is absent, damaged or another one, although the account's data need
     * it. That counts among the {@link #missingKeys}. If this node has the key, it stores it again.
     */
    boolean lacksKey(AccountId account);

    /**
     * Checks the row of the installation's key, and a bounded number of those of cached keys that
     * have encrypted since they were read. Stores lost ones again, if it can.
     */
    void checkUsedKeys();

    /**
     * To be called before the data of a deleted account are removed. If its key is lost, it gets a
     * new one, and what the lost one has encrypted counts as damaged from now on. So all that
     * deletes damaged data needs no key. Does nothing to an account whose log is not closed.
     */
    void giveUp(AccountId account);

    /** The keys that were found missing, and still are, in words for the operator. */
    List<String> missingKeys();
}
