package io.culver.imap.protocol;

/** A mechanism that needs nothing of the client's session, so that an MTA can pass it on. */
public interface SessionlessMechanism extends Mechanism {
    /** Begins an exchange. */
    Exchange begin();

    @Override
    default Exchange begin(Session session) {
        return begin();
    }
}
