package io.culver.accounts.throttle;

import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;

/** Counts the wrong passwords from each address, for users who have never logged in from there. */
public interface AddressCounts {
    /** The delay for such a user at this address. */
    LoginDelay delay(String address, ThrottleLimits limits);

    /** Counts a wrong password. */
    void add(String address, ThrottleLimits limits);
}
