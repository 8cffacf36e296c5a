package io.culver.accounts.throttle;

import io.culver.model.login.DelayedLogins;
import java.util.List;
import java.util.Optional;

/** The counts of the other nodes. They fail with {@code UNAVAILABLE} if a node does not respond. */
public interface ThrottlePeers {
    /** Without other nodes. */
    ThrottlePeers NONE =
            new ThrottlePeers() {
                @Override
                public Optional<AddressCounts> ofAddress(String address) {
                    return Optional.empty();
                }

                @Override
                public List<DelayedLogins.Register> all() {
                    return List.of();
                }
            };

    /** The node that counts for an address; empty if it is this one. */
    Optional<AddressCounts> ofAddress(String address);

    List<DelayedLogins.Register> all();
}
