package io.culver.lmtp.relay;

import io.culver.model.privacy.PrivateNetworks;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The MTA that sends Culver's mail.
 *
 * @param address its host is looked up for each connection
 * @param tls trusts the CAs of its certificate; asked for each connection
 * @param networks where it must be unless there are such CAs
 */
public record RelayServer(
        InetSocketAddress address, Optional<Supplier<SSLContext>> tls, PrivateNetworks networks) {}
