package io.culver.imap.session;

import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.Grammar;
import io.culver.proto.dialogue.DialogueRules;

/**
 * What all sessions of a front end share.
 *
 * @param offersStartTls whether there is a certificate
 * @param allowsUnencryptedLogin whether passwords are accepted without TLS; for tests on one
 *     machine only
 */
public record SessionContext(
        Grammar grammar,
        CommandTimer timer,
        LimitHits hits,
        DialogueRules dialogues,
        boolean offersStartTls,
        boolean allowsUnencryptedLogin) {

    /** The same front end with another protocol. */
    public SessionContext with(Grammar other, CommandTimer itsTimer) {
        return new SessionContext(
                other, itsTimer, hits, dialogues, offersStartTls, allowsUnencryptedLogin);
    }
}
