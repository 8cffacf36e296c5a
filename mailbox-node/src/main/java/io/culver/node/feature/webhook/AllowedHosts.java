package io.culver.node.feature.webhook;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.OutsideAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/**
 * Resolves the hosts of receivers to the addresses that may be called. Without TLS, those are only
 * the private networks that the setting names: senders and subjects never cross the Internet so.
 */
record AllowedHosts(OutsideAddresses outside, boolean hasTls) {
    /** Fails with {@code PERMISSION_DENIED} unless all addresses of the host are allowed. */
    List<InetAddress> resolve(String host) throws UnknownHostException {
        List<InetAddress> addresses = List.of(InetAddress.getAllByName(host));
        for (InetAddress address : addresses) {
            outside.require(address);
            if (!hasTls && outside.allowed().stream().noneMatch(it -> it.contains(address))) {
                throw new MailException(
                        MailError.PERMISSION_DENIED,
                        "https is needed outside of the networks in culver.http.private-targets");
            }
        }
        return addresses;
    }
}
