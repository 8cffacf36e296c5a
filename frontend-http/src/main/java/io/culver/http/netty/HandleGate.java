package io.culver.http.netty;

import io.culver.model.share.HandleShare;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.micronaut.runtime.server.EmbeddedServer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Closes the connections for which a share has no file handle. It belongs to the listening channel:
 * that can accept thousands before the busy threads of the connections have closed one.
 */
public final class HandleGate extends ChannelInboundHandlerAdapter {
    private final HandleShare handles;

    public HandleGate(HandleShare handles) {
        this.handles = handles;
    }

    /** Puts a gate before a server of Micronaut that has not started yet. */
    public static void set(EmbeddedServer server, HandleShare handles) {
        ((NettyServerCustomizer.Registry) server).register(new AtListener(handles));
    }

    private record AtListener(HandleShare handles) implements NettyServerCustomizer {
        @Override
        public NettyServerCustomizer specializeForChannel(Channel channel, ChannelRole role) {
            if (role == ChannelRole.LISTENER) {
                channel.pipeline().addFirst(new HandleGate(handles));
            }
            return this;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        var connection = (Channel) accepted;
        if (handles.tryTake()) {
            connection.closeFuture().addListener(_ -> handles.release());
            context.fireChannelRead(connection);
        } else {
            connection.unsafe().closeForcibly(); // it has no event loop yet
        }
    }
}
