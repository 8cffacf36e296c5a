package io.culver.imap.wire;

import org.jspecify.annotations.Nullable;

/** How far an {@link Echo} has got. Commands that are not logged need no room for this. */
final class EchoPosition {

    final Echo echo;

    /** The octets of the current line that the echo has got. */
    int echoed;

    /** That of the argument that is being read; null while syntax is. */
    @Nullable Sensitivity argument;

    EchoPosition(Echo echo) {
        this.echo = echo;
    }

    /** Passes on what has been read of the current line. */
    void advance(FrameOctets line, int at) {
        if (at > echoed) {
            echo.piece(line.subSequence(echoed, at), sensitivity());
            echoed = at;
        }
    }

    Sensitivity sensitivity() {
        return argument == null ? Sensitivity.HARMLESS : argument;
    }
}
