package io.culver.standalone.server.netty;

import io.culver.file.HandleShare;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.netty.Certificates;
import io.culver.imap.netty.ClientHelloGuard;
import io.culver.imap.netty.HandleGate;
import io.culver.imap.netty.ProxyHeader;
import io.culver.imap.netty.ProxyHeaderDecoder;
import io.culver.lmtp.netty.Transport;
import io.culver.model.Network;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lets the LMTP server begin connections as the IMAP server does.
 *
 * @param endingTls networks of proxies that have ended the TLS of each client
 */
public record SharedTransport(Optional<Certificates> certificates, List<Network> endingTls)
        implements Transport {
    private static final Timeouts TIMEOUTS = Timeouts.STANDARD;

    @Override
    public ChannelHandler newGate(HandleShare handles) {
        return new HandleGate(handles);
    }

    @Override
    public boolean hasCertificate() {
        return certificates.isPresent();
    }

    @Override
    public void startTls(Channel connection) {
        connection
                .pipeline()
                .addFirst(new ClientHelloGuard("lmtp", certificates.orElseThrow(), TIMEOUTS));
    }

    @Override
    public boolean endsTls(InetAddress peer) {
        return endingTls.stream().anyMatch(network -> network.contains(peer));
    }

    @Override
    public void readProxyHeader(
            Channel connection, InetSocketAddress balancer, Consumer<Client> onClient) {
        Consumer<ProxyHeader> onHeader = header -> onClient.accept(client(header, balancer));
        connection
                .pipeline()
                .addLast(
                        new ProxyHeaderDecoder(
                                connection, balancer, TIMEOUTS.clientHello(), onHeader));
        connection.read();
    }

    private Client client(ProxyHeader header, InetSocketAddress balancer) {
        return new Client(
                header.client().orElse(balancer).getAddress(),
                header.endedTls(endsTls(balancer.getAddress())).isPresent());
    }
}
