package io.culver.imap.netty;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.wire.FrameOctets;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The memory for a connection's commands that list very many messages, or have large literals. From
 * its 64th KiB until it has run, each has a lease for what has arrived of it. A connection has one
 * at a time. Confined to the event loop, but a command ends on any thread.
 */
final class LongCommands {
    /** The buffer of the socket, the line, and the parsed set. */
    private static final int COPIES = 3;

    private final TransferClient client;
    private @Nullable Lease arriving;
    private volatile @Nullable Lease running;

    LongCommands(TransferClient client) {
        this.client = client;
    }

    /** Whether the arriving command may be long. */
    boolean isAdmitted() {
        return arriving != null;
    }

    /** Whether an earlier long command has yet to end. Reading is resumed then. */
    boolean mustWait() {
        return running != null;
    }

    /** Admits the arriving command with this much of its current line, if there is room. */
    boolean admit(PendingCommand command, int octets) {
        if (arriving == null) {
            arriving = client.lease();
        } else {
            client.endWait();
        }
        client.beginWait(); // for the rest of the command
        return arriving.hold(COPIES * (command.octets() + octets));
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
        Lease lease = Objects.requireNonNull(arriving);
        return new FrameOctets(octets, count, () -> endRunning(lease, channel));
    }

    private void endRunning(Lease lease, Channel channel) {
        if (lease.equals(running)) {
            lease.close();
            running = null;
            channel.eventLoop()
                    .execute(() -> channel.pipeline().fireUserEventTriggered(Resume.READING));
        }
    }

    /** The arriving command is passed on to the session. */
    void handOver() {
        if (arriving != null) {
            client.endWait();
            running = arriving;
            arriving = null;
        }
    }

    /** The arriving command will not run. */
    void drop() {
        if (arriving != null) {
            client.endWait();
            arriving.close();
            arriving = null;
        }
    }
}
