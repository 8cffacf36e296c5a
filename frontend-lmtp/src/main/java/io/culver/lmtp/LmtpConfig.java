package io.culver.lmtp;

import io.culver.file.TemporaryDirectory;
import io.culver.lmtp.filter.FilterConfig;
import io.culver.model.DataSize;
import io.culver.model.NameForm;
import io.culver.model.Network;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of an LMTP server.
 *
 * @param address where the server listens; port 0 stands for any free port
 * @param socket a Unix socket on which it listens, too
 * @param hostName the server's name in replies and trace fields
 * @param maxMessage the largest message that it accepts
 * @param names the form of mailbox names in the scripts of accounts without their own
 * @param directory an existing directory for messages that do not fit in memory
 * @param balancers networks of load balancers, which begin each connection with a PROXY header
 * @param proxies networks whose clients may report other clients by XCLIENT
 * @param rejectsOverQuota whether mail to a full account bounces; otherwise the MTA tries again
 * @param filters what the operator has set for Sieve scripts
 */
public record LmtpConfig(
        Optional<InetSocketAddress> address,
        Optional<Path> socket,
        String hostName,
        DataSize maxMessage,
        NameForm names,
        TemporaryDirectory directory,
        List<Network> balancers,
        List<Network> proxies,
        boolean rejectsOverQuota,
        FilterConfig filters) {

    public LmtpConfig {
        balancers = List.copyOf(balancers);
        proxies = List.copyOf(proxies);
    }
}
