package io.culver.accounts.throttle;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import java.util.Optional;

/** Counts the wrong passwords from each address, for users who have never logged in from there. */
public interface AddressCounts {
    /** The delay for such a user at this address. */
    LoginDelay delay(String address, ThrottleLimits limits);

    /**
     * Counts a wrong password, and its user. Returns false if a node of 0.7 has counted only the
     * password.
     *
     * @param user empty if the name is invalid, or a node of 0.7 has not sent it
     */
    @CanIgnoreReturnValue
    boolean add(String address, String user, ThrottleLimits limits);

    /** Present if the address has failed for many users: at least for this many. */
    Optional<Integer> failedUsers(String address);
}
