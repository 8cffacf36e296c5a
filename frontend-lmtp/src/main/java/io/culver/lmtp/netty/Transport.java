package io.culver.lmtp.netty;

import io.culver.file.HandleShare;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** How connections begin: a process does this in the same way for all of its servers. */
public interface Transport {
    /** A handler for one listening channel, which closes the connections that get no handle. */
    ChannelHandler newGate(HandleShare handles);

    /** Whether there is a certificate, which {@link #startTls} needs. */
    boolean hasCertificate();

    /** Encrypts what a connection sends and receives after this call. */
    void startTls(Channel connection);

    /** Whether the operator says that this peer has ended the TLS of its clients. */
    boolean endsTls(InetAddress peer);

    /**
     * Reads the PROXY header with which a load balancer begins a connection. Then reports the
     * client, on the channel's event loop. Without a valid header, closes the connection.
     */
    void readProxyHeader(Channel connection, InetSocketAddress balancer, Consumer<Client> onClient);

    /**
     * The MTA at the other end of a connection.
     *
     * @param isEncrypted whether it uses TLS, which a proxy has ended
     */
    record Client(InetAddress address, boolean isEncrypted) {}
}
