package io.culver.imap.session;

import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Status;

/** Ends a session. Its connection is closed once the current input has been handled. */
final class Ending {

    private final Runnable release;
    private boolean hasEnded;

    /**
     * @param release frees what the session holds; may be called repeatedly
     */
    Ending(Runnable release) {
        this.release = release;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    void disconnect(Status bye, Responder out) {
        out.send(bye);
        end();
    }

    void end() {
        hasEnded = true;
        release.run();
    }
}
