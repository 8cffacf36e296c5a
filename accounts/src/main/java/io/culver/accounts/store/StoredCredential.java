package io.culver.accounts.store;

import io.culver.accounts.limits.AccountLimits;
import io.culver.model.Octets;

/**
 * A credential as it is stored.
 *
 * @param id unique within the account: lower-case letters, digits and hyphens
 * @param value the encoded credential, at most 4 KiB
 */
public record StoredCredential(String id, Octets value) {
    public StoredCredential {
        if (!id.matches("[a-z0-9-]{1,64}")) {
            throw new IllegalArgumentException("invalid id of a credential: " + id);
        }
        if (value.size() > AccountLimits.CREDENTIAL_OCTETS) {
            throw new IllegalArgumentException("credential is too large: " + value.size());
        }
    }

    /** This credential with another value. */
    public StoredCredential with(Octets other) {
        return new StoredCredential(id, other);
    }
}
