package io.culver.imap.admission;

import com.github.benmanes.caffeine.cache.Cache;
import io.culver.imap.limits.FrontendLimits;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.runtime.memory.HeapShare;
import java.net.InetAddress;
import java.time.Clock;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Counts the users who log in from each address. An address that many share, such as that of a
 * company or a mobile network, gets higher limits. Thread-safe.
 */
final class AddressUsers {

    /** The highest count: users with the same hash modulo this number count as one. */
    private static final int MAX = 1024;

    private final Cache<Network, BitSet> users;

    AddressUsers(Clock clock) {
        users =
                Caches.ofAtMost(
                                HeapShare.COUNTED_CLIENTS.entries(FrontendLimits.CLIENT_OCTETS),
                                clock)
                        .expireAfterWrite(FrontendLimits.ADDRESS_MEMORY)
                        .build();
    }

    void loggedIn(InetAddress client, LoginName user) {
        users.asMap().compute(Network.ofSite(client), (_, before) -> with(before, user));
    }

    private static BitSet with(@Nullable BitSet before, LoginName user) {
        int number = Math.floorMod(user.hashCode(), MAX);
        if (before != null && before.get(number)) {
            return before;
        }
        BitSet after = before == null ? new BitSet() : (BitSet) before.clone(); // others read it
        after.set(number);
        return after;
    }

    /** The number of users who log in from the client's address, less one; 0 without any. */
    int besidesOne(InetAddress client) {
        BitSet here = users.getIfPresent(Network.ofSite(client));
        return here == null ? 0 : here.cardinality() - 1;
    }
}
