package io.culver.imap.sasl;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.base.Guesses;
import io.culver.imap.protocol.Claim;
import io.culver.imap.protocol.Exchange;
import io.culver.model.login.LoginClient;
import io.culver.model.login.Sasl;

/** An exchange by a mechanism of the IMAP server, for a client of an MTA. */
record SharedExchange(Exchange exchange, LoginClient client, AdmissionControl admission)
        implements Sasl.Exchange {
    @Override
    public String firstChallenge() {
        return exchange.firstChallenge();
    }

    @Override
    public Sasl.Step respond(byte[] response) {
        return switch (exchange.respond(response)) {
            case Exchange.Challenge(var text) -> new Sasl.Challenge(text);
            case Claim claim ->
                    new Sasl.Claim(
                            claim.user(),
                            () -> Guesses.throttled(claim, client, admission),
                            claim.errorChallenge(),
                            claim::finalChallenge);
        };
    }
}
