package io.culver.imap.sasl;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.protocol.Claim;
import io.culver.imap.protocol.Exchange;
import io.culver.model.MailException;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.Sasl;
import java.util.Optional;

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
                            () -> request(claim),
                            claim.errorChallenge(),
                            claim::finalChallenge);
        };
    }

    private LoginRequest request(Claim claim) {
        Optional<LoginAttempt> attempt =
                claim.guessable()
                        .flatMap(it -> admission.attempt(client.address(), claim.user(), it));
        if (attempt.isEmpty()) {
            return claim.toRequest(client);
        }
        try {
            return claim.toRequest(client).throttledAs(attempt.get());
        } catch (MailException invalid) { // such as an empty password, which counts, too
            Credential wrong = Credential.wrong(String.valueOf(invalid.getMessage()));
            return new LoginRequest(wrong, Optional.empty(), client, attempt);
        }
    }
}
