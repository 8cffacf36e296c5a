package io.culver.accounts.credential;

import io.culver.model.AccountId;

/** A change of what opens an account. A new account, a copy of one and a renewed hash are none. */
public enum CredentialChange {
    PASSWORD_CHANGED,
    APP_PASSWORD_ADDED,
    APP_PASSWORD_REVOKED,
    SECOND_FACTOR_ON,
    SECOND_FACTOR_OFF,
    RECOVERY_CODES_MADE,
    ACTS_FOR_OTHERS_ON,
    ACTS_FOR_OTHERS_OFF;

    /** Is called on the thread that stores the change. */
    @FunctionalInterface
    public interface Listener {
        /** Gets the name of an app password, or else an empty one. */
        void changed(AccountId account, CredentialChange change, String name);
    }
}
