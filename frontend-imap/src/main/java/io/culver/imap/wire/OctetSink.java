package io.culver.imap.wire;

import java.util.Arrays;

/** Receives the octets of responses. */
@FunctionalInterface
public interface OctetSink {

    /**
     * Sends the octets, which must not change afterwards. Blocks while the client does not read.
     */
    void write(byte[] octets);

    /** Sends the first octets of a buffer that the caller uses again. */
    default void write(byte[] buffer, int length) {
        write(Arrays.copyOf(buffer, length));
    }

    /** Sends the first octets of such a buffer, and then octets that must not change afterwards. */
    default void write(byte[] buffer, int length, byte[] octets) {
        if (length > 0) {
            write(buffer, length);
        }
        write(octets);
    }

    /**
     * Sets the action to run when the client may have disconnected. If the client is indeed gone,
     * the next write fails. The action may run repeatedly, must not block, and replaces an earlier
     * one.
     */
    default void onDisconnect(Runnable act) {}
}
