package io.culver.imap.extension.scram;

import io.culver.imap.protocol.Exchange;
import io.culver.imap.protocol.Gs2Header;
import io.culver.imap.protocol.Mechanism;
import io.culver.imap.protocol.Session;
import io.culver.imap.store.MailStore;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.login.ScramChallenge;
import java.util.Optional;
import java.util.function.Function;

/** SCRAM-SHA-256. RFC 7677 */
public final class Scram implements Mechanism {

    private final MailStore store;
    private final boolean acceptsPlus;

    /**
     * @param acceptsPlus whether clients may use {@link ScramPlus} instead
     */
    Scram(MailStore store, boolean acceptsPlus) {
        this.store = store;
        this.acceptsPlus = acceptsPlus;
    }

    @Override
    public String name() {
        return "SCRAM-SHA-256";
    }

    @Override
    public Exchange begin(Session session) {
        boolean offersPlus = acceptsPlus && ScramPlus.isPossible(session);
        return new ScramExchange(store::beginScram, header -> binding(header, offersPlus));
    }

    /** Begins an exchange with a client whose TLS session is elsewhere, such as at an MTA. */
    public static Exchange withoutBinding(Function<LoginName, ScramChallenge> challenges) {
        return new ScramExchange(challenges, header -> binding(header, false));
    }

    /**
     * A client that supports channel binding, but has seen no offer of it, writes {@code y}. If the
     * server did offer it, somebody in between has removed the offer. RFC 5802 §6
     */
    private static Optional<Octets> binding(Gs2Header header, boolean offersPlus) {
        boolean isAcceptable =
                header.channelBinding().equals("n")
                        || (header.channelBinding().equals("y") && !offersPlus);
        return isAcceptable ? Optional.of(Octets.EMPTY) : Optional.empty();
    }
}
