package io.culver.accounts.history;

import java.net.InetAddress;
import java.util.Optional;

/** Knows the addresses that try the passwords of many users. It may ask another node. */
@FunctionalInterface
public interface SuspectAddresses {
    SuspectAddresses NONE = _ -> Optional.empty();

    /** Present if the address has failed for many users: at least for this many. */
    Optional<Integer> failedUsers(InetAddress client);
}
