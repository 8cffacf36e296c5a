package io.culver.node.frame.api;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where callers may have a mailbox node connect to. Check the address that is then connected to,
 * not a name, which may resolve differently the next time.
 *
 * @param allowed private networks that a setting allows
 */
public record OutsideAddresses(List<Network> allowed) {
    /**
     * What the Internet does not route to a server, or may translate to such an address. RFC 6890
     * §2.2
     */
    private static final List<Network> PRIVATE =
            Stream.of(
                            "0.0.0.0/8",
                            "10.0.0.0/8",
                            "100.64.0.0/10",
                            "127.0.0.0/8",
                            "169.254.0.0/16",
                            "172.16.0.0/12",
                            "192.0.0.0/24",
                            "192.168.0.0/16",
                            "198.18.0.0/15",
                            "224.0.0.0/3",
                            "::/96",
                            "64:ff9b::/32",
                            "2001::/32",
                            "2002::/16",
                            "fc00::/7",
                            "fe80::/9",
                            "ff00::/8")
                    .map(Network::parse)
                    .toList();

    public OutsideAddresses {
        allowed = List.copyOf(allowed);
    }

    public boolean allows(InetAddress address) {
        return allowed.stream().anyMatch(it -> it.contains(address))
                || PRIVATE.stream().noneMatch(it -> it.contains(address));
    }

    /** Fails with {@code PERMISSION_DENIED} unless the address is allowed. */
    public void require(InetAddress address) {
        if (!allows(address)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "the address is in a private network that culver.http.private-targets does not name");
        }
    }
}
