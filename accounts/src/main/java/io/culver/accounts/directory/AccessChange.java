package io.culver.accounts.directory;

import io.culver.model.AccountId;

/** A change of who may log in to an account, after which open sessions may have to end. */
public enum AccessChange {
    /** The account has a new password. */
    PASSWORD,
    /** The account was disabled. */
    DISABLED,
    /** The account was deleted. */
    DELETED;

    /** Is notified of changes. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called by the operator's command, which fails if this fails, and can then be repeated.
         */
        void changed(AccountId account, AccessChange change);
    }
}
