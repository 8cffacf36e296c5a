package io.culver.accounts.access;

import io.culver.model.LoginName;
import io.culver.model.login.Identity;
import java.util.List;
import java.util.UUID;

/**
 * The credentials on which a login rests. It ends once they are no longer the present ones.
 *
 * @param user who logged in, and may act for another user
 * @param credential as {@link Identity#credential} of that user
 * @param password the mark of their password; empty if it is unknown, or was not used
 * @param secondFactor the mark of their second factor; empty if they had none
 */
public record LoginBasis(LoginName user, String credential, String password, String secondFactor) {
    private static final int MARK_DIGITS = 13;

    /** Of a login whose password is unknown, or was not used. */
    public static LoginBasis of(Identity identity) {
        return new LoginBasis(identity.user(), identity.credential(), "", "");
    }

    /**
     * A short text that tells a random value from others. Never pass anything that depends on a
     * password.
     */
    public static String mark(byte[] random) {
        return UUID.nameUUIDFromBytes(random).toString().substring(0, MARK_DIGITS);
    }

    /** The mark of the second factor among these credentials; empty if there is none. */
    public static String secondFactorIn(List<ExtraCredential> credentials) {
        for (ExtraCredential it : credentials) {
            if (it instanceof ExtraCredential.SecondFactor factor) {
                return mark(factor.seed().toArray());
            }
        }
        return "";
    }
}
