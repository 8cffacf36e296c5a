package io.culver.imap.wire;

import io.culver.model.DataSize;
import java.util.Optional;

/**
 * A literal that is read as it arrives, because it may be too large for memory. RFC 9051 §4.3
 *
 * <p>The client sends a synchronizing literal only after a continuation request, which {@link
 * #accept} sends. A command that ends without calling it refuses the literal.
 */
public interface LiteralStream {

    /** The size that the client announced. */
    DataSize size();

    /** Whether it was announced as {@code literal8}, which may contain NUL. RFC 3516 §7 */
    boolean isBinary();

    /** Whether the client waits for a continuation request. RFC 7888 §3 */
    boolean isSynchronizing();

    /** Requests the octets from the client. Only the first call has an effect. */
    void accept();

    /** Waits for the next piece; returns empty after the last one. */
    Optional<byte[]> next();

    /** Waits for the rest of the command: one empty line if nothing follows the literal. */
    Frame rest();

    /** Discards the unread rest of the command, including what has not arrived yet. */
    void finish();
}
