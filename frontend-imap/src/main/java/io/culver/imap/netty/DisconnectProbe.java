package io.culver.imap.netty;

import io.culver.imap.limits.FrontendLimits;
import io.netty.channel.Channel;
import java.util.concurrent.TimeUnit;

/** Wakes a command that waits for the store when its client may have disconnected. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // there is nothing to do after these tasks
final class DisconnectProbe {

    private final Channel channel;
    private final TransportLayers layers;
    private volatile Runnable wake = () -> {};

    DisconnectProbe(Channel channel, TransportLayers layers) {
        this.channel = channel;
        this.layers = layers;
    }

    /** As {@link io.culver.imap.wire.OctetSink#onDisconnect}. */
    void listen(Runnable act) {
        wake = act;
        if (!channel.isActive()) {
            act.run();
        }
    }

    /** Must be called when the channel was closed. */
    void closed() {
        wake.run();
    }

    /**
     * Checks whether a client that has closed its sending side still reads. Only a write shows
     * that, so the command is regularly woken to send a response.
     */
    void probe() {
        if (!layers.canSend()) {
            channel.close();
        } else if (channel.isActive()) {
            wake.run();
            long delay = FrontendLimits.CLIENT_PROBE.toMillis();
            channel.eventLoop().schedule(this::probe, delay, TimeUnit.MILLISECONDS);
        }
    }
}
