package io.culver.imap.netty;

import io.culver.file.HandleShare;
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
