package io.culver.imap.extension.external;

import io.culver.imap.protocol.Claim;
import io.culver.model.Octets;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import java.util.List;

/**
 * A client certificate.
 *
 * @param chain begins with the client's own
 */
record CertificateClaim(String actingFor, List<Octets> chain) implements Claim {

    CertificateClaim {
        chain = List.copyOf(chain);
    }

    /** Empty: only the mailbox service finds the user of a certificate. */
    @Override
    public String user() {
        return "";
    }

    @Override
    public LoginRequest toRequest(LoginClient client) {
        return new LoginRequest(Credential.certificate(chain), Claim.actingFor(actingFor), client);
    }
}
