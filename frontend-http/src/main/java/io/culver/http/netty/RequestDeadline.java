package io.culver.http.netty;

import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.micronaut.runtime.server.EmbeddedServer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Closes HTTP connections that have had no response for some time, as no whole request has arrived.
 * Micronaut's own timeout begins anew with each octet that a client sends.
 */
public final class RequestDeadline implements NettyServerCustomizer {
    private final Duration patience;

    private RequestDeadline(Duration patience) {
        this.patience = patience;
    }

    /** Sets the deadline for a server that has not started yet. */
    public static void set(EmbeddedServer server, Duration patience) {
        ((NettyServerCustomizer.Registry) server).register(new RequestDeadline(patience));
    }

    @Override
    public NettyServerCustomizer specializeForChannel(Channel channel, ChannelRole role) {
        if (role == ChannelRole.CONNECTION) {
            channel.pipeline()
                    .addFirst(
                            new IdleStateHandler(0, patience.toMillis(), 0, TimeUnit.MILLISECONDS) {
                                @Override
                                protected void channelIdle(
                                        ChannelHandlerContext context, IdleStateEvent event) {
                                    var _ = context.close();
                                }
                            });
        }
        return this;
    }
}
