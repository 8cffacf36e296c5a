package io.culver.http.netty;

import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;

/** Closes a connection at a malformed chunk, which Micronaut would take for the end of the body. */
final class BrokenBodies extends ChannelInboundHandlerAdapter implements NettyServerCustomizer {
    private final Channel channel;

    BrokenBodies(Channel channel) {
        this.channel = channel;
    }

    @Override
    public void onStreamPipelineBuilt() {
        channel.pipeline()
                .addAfter(
                        ChannelPipelineCustomizer.HANDLER_HTTP_SERVER_CODEC, "broken-bodies", this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpContent part
                && !(message instanceof HttpRequest)
                && part.decoderResult().isFailure()) {
            part.release();
            var _ = context.close();
        } else {
            context.fireChannelRead(message);
        }
    }
}
