package io.culver.standalone.server.netty;

import io.culver.file.HandleShare;
import io.culver.imap.netty.HandleGate;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.Channel;

/** Lets a server of Micronaut keep to a share of the file handles as the IMAP server does. */
public record SharedGate(HandleShare handles) implements NettyServerCustomizer {
    @Override
    public NettyServerCustomizer specializeForChannel(Channel channel, ChannelRole role) {
        if (role == ChannelRole.LISTENER) {
            channel.pipeline().addFirst(new HandleGate(handles));
        }
        return this;
    }
}
