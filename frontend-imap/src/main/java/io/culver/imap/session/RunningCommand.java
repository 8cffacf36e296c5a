package io.culver.imap.session;

import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.Signature.Trait;
import io.culver.imap.wire.ArgumentReader;

/**
 * A command that has begun.
 *
 * @param holdsExpunges whether EXPUNGE must not be sent before it has ended
 */
record RunningCommand(String tag, Signature signature, boolean holdsExpunges) {

    static RunningCommand of(String tag, Signature signature, ArgumentReader in) {
        // After UID, too, a command may name messages by number: RFC 7162 §3.2.10.2
        boolean holds = in.isUid() ? in.namesNumbers() : signature.has(Trait.HOLDS_EXPUNGES);
        return new RunningCommand(tag, signature, holds);
    }

    boolean refreshes() {
        return signature.has(Trait.REFRESHES);
    }
}
