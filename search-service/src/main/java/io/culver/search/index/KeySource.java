package io.culver.search.index;

import io.culver.model.AccountId;
import java.util.Optional;

/**
 * Provides the keys of indexes; implemented by the mailbox service. All methods throw {@link
 * io.culver.model.MailException} UNAVAILABLE if it does not respond.
 */
public interface KeySource {
    /** For a plain store. */
    KeySource NONE =
            new KeySource() {
                @Override
                public boolean isEncrypted() {
                    return false;
                }

                @Override
                public Optional<IndexKey> find(AccountId account, Optional<Long> used) {
                    return Optional.empty();
                }
            };

    /** Whether the store is encrypted, and its indexes may be. */
    boolean isEncrypted();

    /**
     * Returns the key of an account's index; absent if it is to be plain. Any other answer than the
     * used key is certain: the account's data are readable without that key, which will not return.
     *
     * @param used the id of the key that the index on this disk has
     * @throws io.culver.model.MailException UNAVAILABLE if the account's key is missing or wrong
     */
    Optional<IndexKey> find(AccountId account, Optional<Long> used);
}
