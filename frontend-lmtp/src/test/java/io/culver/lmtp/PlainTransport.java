package io.culver.lmtp;

import io.culver.file.HandleShare;
import io.culver.lmtp.netty.Transport;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/**
 * No certificate, no load balancer, and no limit of file handles. The module standalone tests
 * these.
 */
public final class PlainTransport implements Transport {
    @Override
    public ChannelHandler newGate(HandleShare handles) {
        return new ChannelInboundHandlerAdapter();
    }

    @Override
    public boolean hasCertificate() {
        return false;
    }

    @Override
    public void startTls(Channel connection) {
        throw new IllegalStateException("no certificate");
    }

    @Override
    public boolean endsTls(InetAddress peer) {
        return false;
    }

    @Override
    public void readProxyHeader(
            Channel connection, InetSocketAddress balancer, Consumer<Client> onClient) {
        throw new IllegalStateException("no load balancer");
    }
}
