package io.culver.imap.netty;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.wire.FrameOctets;
import io.culver.runtime.memory.TransferMemory;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The memory for a connection's commands that list very many messages. Each has a lease from its
 * 64th KiB until it has run, and a connection has one at a time. Confined to the event loop, but
 * leases end on any thread.
 */
final class LongCommands {
    /** The buffer of the socket, the line, and the parsed set. */
    private static final long OCTETS = 3L * FrontendLimits.LINE_WITH_SETS;

    private final TransferMemory memory;
    private volatile TransferMemory.@Nullable Lease arriving;
    private volatile TransferMemory.@Nullable Lease running;

    LongCommands(TransferMemory memory) {
        this.memory = memory;
    }

    /** Whether the arriving command may be long. */
    boolean isAdmitted() {
        return arriving != null;
    }

    /** Whether an earlier long command has yet to end. Reading is resumed then. */
    boolean mustWait() {
        return running != null;
    }

    /**
     * Returns false if there is no room. A client that takes too long to send the rest may be
     * disconnected for others.
     */
    boolean admit(Channel channel) {
        arriving = memory.take(OCTETS, () -> disconnectIfArriving(channel)).orElse(null);
        return arriving != null;
    }

    private void disconnectIfArriving(Channel channel) {
        if (arriving != null) {
            var _ = channel.close();
        }
    }

    /**
     * Whether the line is long for another reason than its sets. The cost of all else is bounded by
     * the usual limit.
     */
    static boolean hasTooMuchElse(PendingCommand command, FrameOctets line) {
        long others = line.chars().filter(it -> !(it >= '0' && it <= ':') && it != ',').count();
        return command.countOtherOctets(others) > FrontendLimits.LINE;
    }

    /** Reads a line of the admitted command. Its release ends the lease. */
    FrameOctets read(ByteBuf in, int count, Channel channel) {
        byte[] octets = new byte[count];
        in.readBytes(octets);
        TransferMemory.Lease lease = Objects.requireNonNull(arriving);
        return new FrameOctets(octets, count, () -> endRunning(lease, channel));
    }

    private void endRunning(TransferMemory.Lease lease, Channel channel) {
        lease.close();
        if (lease.equals(running)) {
            running = null;
            channel.eventLoop()
                    .execute(() -> channel.pipeline().fireUserEventTriggered(Resume.READING));
        }
    }

    /** The arriving command is passed on to the session. */
    void handOver() {
        if (arriving != null) {
            running = arriving;
            arriving = null;
        }
    }

    /** The arriving command will not run. */
    void drop() {
        Optional.ofNullable(arriving).ifPresent(TransferMemory.Lease::close);
        arriving = null;
    }

    void close() {
        drop();
        Optional.ofNullable(running).ifPresent(TransferMemory.Lease::close);
    }
}
