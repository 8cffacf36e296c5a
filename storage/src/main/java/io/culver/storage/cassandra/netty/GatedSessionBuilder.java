package io.culver.storage.cassandra.netty;

import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.session.ProgrammaticArguments;
import com.datastax.oss.driver.internal.core.context.DefaultDriverContext;
import com.datastax.oss.driver.internal.core.context.DefaultNettyOptions;
import com.datastax.oss.driver.internal.core.context.InternalDriverContext;
import com.datastax.oss.driver.internal.core.context.NettyOptions;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/**
 * Builds a session whose connections all pass a gate: those to contact points, and those to nodes
 * that the driver learns of at any time. Names are resolved by then.
 */
public final class GatedSessionBuilder extends CqlSessionBuilder {
    private final Gate gate;

    /** Runs on the driver's event loops, so it must not block. */
    @FunctionalInterface
    public interface Gate {
        /** If this fails, no packet is sent, and the driver takes the node for down. */
        void pass(InetAddress node) throws IOException;
    }

    public GatedSessionBuilder(Gate gate) {
        this.gate = gate;
    }

    @Override
    protected DriverContext buildContext(
            DriverConfigLoader options, ProgrammaticArguments arguments) {
        return new DefaultDriverContext(options, arguments) {
            @Override
            protected NettyOptions buildNettyOptions() {
                return new GatedChannels(this);
            }
        };
    }

    private final class GatedChannels extends DefaultNettyOptions {
        GatedChannels(InternalDriverContext context) {
            super(context);
        }

        @Override
        public void afterChannelInitialized(Channel channel) {
            channel.pipeline().addLast(new GatedConnect());
        }
    }

    private final class GatedConnect extends ChannelOutboundHandlerAdapter {
        /** Netty fails the promise with what this throws. */
        @Override
        public void connect(
                ChannelHandlerContext context,
                SocketAddress remote,
                SocketAddress local,
                ChannelPromise promise)
                throws IOException {
            gate.pass(((InetSocketAddress) remote).getAddress());
            var _ = context.connect(remote, local, promise);
            context.pipeline().remove(this);
        }
    }
}
