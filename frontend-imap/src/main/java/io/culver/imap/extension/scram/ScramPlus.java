package io.culver.imap.extension.scram;

import io.culver.imap.protocol.Exchange;
import io.culver.imap.protocol.Mechanism;
import io.culver.imap.protocol.Session;
import io.culver.imap.store.MailStore;

/** SCRAM-SHA-256-PLUS: the client also proves that it is at the other end of this TLS session. */
final class ScramPlus implements Mechanism {

    private static final String CHANNEL = "p=";

    private final MailStore store;

    ScramPlus(MailStore store) {
        this.store = store;
    }

    @Override
    public String name() {
        return "SCRAM-SHA-256-PLUS";
    }

    @Override
    public boolean isOffered(Session session) {
        return isPossible(session);
    }

    /**
     * Whether clients can bind to this TLS session. With TLS 1.2, most of them would do so by
     * {@code tls-unique}, which Java does not have. RFC 5802 §6.1
     */
    static boolean isPossible(Session session) {
        return session.peer().tlsProtocol().filter("TLSv1.3"::equals).isPresent()
                && session.peer().channelBinding("tls-server-end-point").isPresent();
    }

    @Override
    public Exchange begin(Session session) {
        return new ScramExchange(
                store::beginScram,
                header ->
                        session.peer()
                                .channelBinding(
                                        header.channelBinding().replaceFirst("^" + CHANNEL, "")));
    }
}
